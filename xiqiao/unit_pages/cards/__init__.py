"""一村一品 and 三亮: display cards."""
