"""使用说明: the Chinese manuals as pages."""
