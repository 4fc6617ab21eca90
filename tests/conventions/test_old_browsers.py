"""CSS and scripts use only features of Chromium 70, since offices and phones keep such old browsers for years."""

import re

from xiqiao.config import ROOT

#: Later CSS features whose absence breaks a rule. One that old browsers merely skip, such as accent-color, is harmless.
CSS_LATER = {
    "@layer (99)": r"@layer", "@container (105)": r"@container", ":has (105)": r":has\(", ":is (88)": r":is\(",
    ":where (88)": r":where\(", "inset (87)": r"[{;\s]inset\s*:", "aspect-ratio (88)": r"aspect-ratio\s*:",
    "clamp (79)": r"\bclamp\(", "min()/max() (79)": r":[^;{]*\b(?:min|max)\([^;]*;", "nesting (112)": r"[{;]\s*&",
    "color-mix (111)": r"color-mix\(", "light-dark (123)": r"light-dark\(", "dvh (108)": r"\d[dsl]v[hw]\b",
    "logical shorthands (87)": r"(?:margin|padding)-(?:inline|block)\s*:",
}  # fmt: skip
SCRIPT_LATER = {
    "optional chaining (80)": r"\?\.[\w(\[]", "?? (80)": r"\?\?", "logical assignment (85)": r"(?:\|\||&&)=",
    "replaceAll (85)": r"\.replaceAll\(", "structuredClone (98)": r"structuredClone", "at() (92)": r"\.at\(",
    "replaceChildren (86)": r"\.replaceChildren\(", "allSettled (76)": r"allSettled", "flat (69)": r"\.flatMap\(",
    "private fields (74)": r"this\.#", "modules": r"^\s*(?:import|export)\s", "numeric separator (75)": r"\d_\d",
    "static blocks (94)": r"static\s*\{", "Object.hasOwn (93)": r"Object\.hasOwn", "crypto.randomUUID (92)": r"randomUUID",
}  # fmt: skip

SYNTAX_LATER = ("optional chaining (80)", "?? (80)", "logical assignment (85)", "private fields (74)", "modules",
                "numeric separator (75)", "static blocks (94)")  # fmt: skip


STYLES, SCRIPTS = sorted((ROOT / "static/css").rglob("*.css")), sorted((ROOT / "static/js").rglob("*.js"))


def later_features(text: str, features: dict[str, str]) -> list[str]:
    plain = re.sub(r"/\*.*?\*/|//[^\n]*", "", text, flags=re.DOTALL)
    return [name for name, pattern in features.items() if re.search(pattern, plain, re.MULTILINE)]


def test_styles_use_no_features_that_old_browsers_lack():
    assert not {path.name: later for path in STYLES if (later := later_features(path.read_text("utf-8"), CSS_LATER))}


def test_css_gap_is_used_only_in_grids():
    """`gap` in a flex box came with Chromium 84; in a grid it is older."""
    wrong = []
    for path in STYLES:
        text = re.sub(r"/\*.*?\*/", "", path.read_text("utf-8"), flags=re.DOTALL)
        rules = re.findall(r"\{([^{}]*)\}", text)
        wrong += [
            f"{path.name}: {rule}" for rule in rules if re.search(r"(?:^|[;\s])gap\s*:", rule) and "grid" not in rule
        ]
    assert not wrong, "\n".join(wrong)


def test_wide_screen_media_queries_do_not_apply_to_print():
    """Safari applies media queries to the printing window's width, so paper would get the columns of a desktop."""
    queries = re.findall(
        r"@media ([^{]*64em[^{]*|[^{]*63\.99em[^{]*)\{", "".join(path.read_text("utf-8") for path in STYLES)
    )
    assert queries
    assert not [query for query in queries if not query.startswith(("screen and", "print, "))]


def test_scripts_use_no_features_that_old_browsers_lack():
    assert not {
        path.name: later for path in SCRIPTS if (later := later_features(path.read_text("utf-8"), SCRIPT_LATER))
    }


def test_vendored_scripts_use_no_syntax_that_old_browsers_lack():
    """A library can test for newer functions and do without them. Newer syntax makes the whole file fail to parse."""
    syntax = {name: SCRIPT_LATER[name] for name in SYNTAX_LATER}
    found = {path: later_features(path.read_text("utf-8"), syntax) for path in (ROOT / "static/vendor").rglob("*.js")}
    assert found
    assert not {path.name: later for path, later in found.items() if later}


def test_browser_feature_check_detects_newer_css_and_javascript():
    for text in ("a { inset: 0 }", "a:has(b) {}", "@layer x;"):
        assert later_features(text, CSS_LATER), text
    for text in ("x?.y", "a ?? b"):
        assert later_features(text, SCRIPT_LATER), text
