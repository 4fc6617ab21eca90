"""全镇概览: the town on one page."""
