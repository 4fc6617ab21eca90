"""Parts of a Word file: which one holds the text, and references to parts that the file lacks."""

import io
import posixpath
import re
import shutil
import zipfile
from contextlib import suppress
from typing import Any

from lxml import etree

#: Names of the main part. Word Online numbers it.
MAIN_PART = re.compile(r"word/document[0-9]*\.xml")
_ROOT_RELATIONSHIPS = "_rels/.rels"
#: Bytes of that part that are read. It has about a thousand, and is read before the size of the file is checked.
_ROOT_OCTETS = 2**16


def main_part(content: bytes) -> str:
    """Return the name of the part that the archive declares as its document, or else the usual name."""
    # zipfile, zlib and lxml each have errors of their own.
    with suppress(Exception), zipfile.ZipFile(io.BytesIO(content)) as archive:
        with archive.open(_ROOT_RELATIONSHIPS) as part:
            relationships = _parsed(part.read(_ROOT_OCTETS))
        for relationship in relationships.iterchildren("{*}Relationship"):
            if relationship.get("Type", "").endswith("/officeDocument"):
                return archive.getinfo(_target(relationship, _ROOT_RELATIONSHIPS)).filename
    return "word/document.xml"


def without_broken_references(content: bytes) -> bytes:
    """Return a copy that refers to no missing part. This unpacks the whole file, so check its size first."""
    copy = io.BytesIO()
    with (
        zipfile.ZipFile(io.BytesIO(content)) as archive,
        zipfile.ZipFile(copy, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as new_archive,
    ):
        names = dict.fromkeys(archive.namelist())
        for name in names:
            with archive.open(name) as part, new_archive.open(name, "w") as new_part:
                if not name.endswith(".rels"):
                    shutil.copyfileobj(part, new_part)
                    continue
                relationships = _parsed(part.read())
                for relationship in relationships.findall("{*}Relationship"):
                    if relationship.get("TargetMode") != "External" and _target(relationship, name) not in names:
                        relationships.remove(relationship)
                new_part.write(etree.tostring(relationships))
    return copy.getvalue()


def _parsed(xml: bytes) -> Any:
    return etree.fromstring(xml, etree.XMLParser(resolve_entities=False))


def _target(relationship: Any, source: str) -> str:
    """Return the name of the part that is meant. Targets in word/_rels/ are relative to word/."""
    folder = posixpath.dirname(posixpath.dirname(source))
    return posixpath.normpath(posixpath.join("/", folder, str(relationship.get("Target", "")))).lstrip("/")
