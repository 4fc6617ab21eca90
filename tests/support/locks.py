"""Tell from the statements of a request whether it took the write lock."""


def locks(statements: list[str]) -> list[str]:
    return [statement for statement in statements if "BEGIN IMMEDIATE" in statement or "pg_advisory" in statement]
