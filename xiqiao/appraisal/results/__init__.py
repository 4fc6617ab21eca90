"""Scores, places and stars of a round: their computation, review, publication, and objections to them."""
