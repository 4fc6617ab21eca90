"""Scripts of the folder `tools`, which is no package."""

import importlib.util
from types import ModuleType

from xiqiao.config import ROOT


def load_script(name: str) -> ModuleType:
    spec = importlib.util.spec_from_file_location(name, ROOT / f"tools/{name}.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module
