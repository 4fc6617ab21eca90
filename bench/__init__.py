"""`make bench`: what each page costs, relative to a constant in the same run. See docs/benchmark.md."""

from importlib import import_module

from xiqiao.launch.collector import loading_program

with loading_program():  # each process of the benchmark collects garbage as a real server does
    import_module("xiqiao.app")
