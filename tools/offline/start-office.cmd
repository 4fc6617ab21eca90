@echo off
rem Start for real use: without the demonstration, and so that colleagues can open it. With public_url, phones too.
call "%~dp0start.cmd" --no-demo --host 0.0.0.0 --with-public %*
