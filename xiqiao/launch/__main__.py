"""`python -m xiqiao.launch`, which `make run` calls."""

from xiqiao.launch.collector import loading_program

if __name__ == "__main__":
    with loading_program():
        from xiqiao.launch.launcher import main
    main()
