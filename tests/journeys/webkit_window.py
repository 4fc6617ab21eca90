#!/usr/bin/python3
"""The window that WebKitWebDriver opens: nothing but its page, and a printer that writes a file.

It runs in the system's own Python, which has the library (python3-gi). Its arguments are the file, and a script
that runs first in each page.
"""

import sys
from pathlib import Path

import gi

gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import Gtk, WebKit2  # noqa: E402

printer = Gtk.PrintSettings()
printer.set_printer("Print to File")
printed = Path(sys.argv[1])
unfinished = printed.with_suffix(".part")
printer.set(Gtk.PRINT_SETTINGS_OUTPUT_URI, unfinished.as_uri())
paper = Gtk.PageSetup()
paper.set_paper_size_and_default_margins(Gtk.PaperSize.new("iso_a4"))

context = WebKit2.WebContext.get_default()
context.set_automation_allowed(True)


def view(_session):
    page = WebKit2.WebView(web_context=context, is_controlled_by_automation=True)
    sheets = WebKit2.PrintOperation(web_view=page, print_settings=printer, page_setup=paper)
    sheets.connect("finished", lambda _: unfinished.rename(printed))
    asked = page.get_user_content_manager()
    frames, moment = WebKit2.UserContentInjectedFrames.ALL_FRAMES, WebKit2.UserScriptInjectionTime.START
    asked.add_script(WebKit2.UserScript(sys.argv[2], frames, moment, None, None))
    asked.register_script_message_handler("printer")
    asked.connect("script-message-received::printer", lambda *_: sheets.print_())
    window = Gtk.Window(decorated=False, default_width=1280, default_height=800)
    window.add(page)
    window.show_all()
    page.connect("close", lambda _: window.destroy())  # or the driver waits for ever when its session ends
    return page


context.connect("automation-started", lambda _context, session: session.connect("create-web-view", view))
Gtk.main()
