"""The states of a record, from 草稿 to 已定稿."""
