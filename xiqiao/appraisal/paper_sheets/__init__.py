"""纸质评分表: sheets that are printed, and typed by the office."""
