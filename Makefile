# Two commands: `make run` starts the intranet, `make test` shows that it works.
PYTHON ?= python3
BIN = .venv/bin

.PHONY: run install upgrade test quick smoke check lint bench soak pictures bundle setup setup-dev setup-tests lock

run: setup ## start at 127.0.0.1:5000 (PORT=, HOST=, DEMO=0, PUBLIC=1, XIQIAO_INSTANCE=, DATABASE_URL=)
	@$(BIN)/python -m xiqiao.launch

install: setup ## as root: a service of this machine that colleagues reach
	@$(BIN)/xiqiao install

upgrade: setup ## back up, check the copy, then migrate
	@$(BIN)/xiqiao upgrade

test: setup-tests ## every test: rules, pages, both engines, real browsers
	@$(BIN)/python -m tests.run

quick: setup-dev ## the tests that need no browser, office suite or second process
	@$(BIN)/python -m pytest -n auto --dist worksteal -m "not slow"

smoke: setup-dev ## the three main jobs, starting from an empty installation (about a minute)
	@$(BIN)/python -m pytest tests/town_year/test_year.py

check: setup-dev ## the fast part: lint, types, templates, conventions
	@$(BIN)/python -m tests.check

lint: setup-dev ## the same without the conventions, which `make test` runs
	@$(BIN)/python -m tests.check lint

bench: setup-dev ## what pages cost a whole township (SCALE=10: how that grows; ENGINE=postgresql)
	@$(BIN)/python -m bench

soak: setup-tests ## everything in its long form and on both engines: new examples, crash loops, all people in all looks (hours; PYTHONS=)
	@$(BIN)/python -m tests.run --soak --postgresql
	@bash tests/other_pythons.sh $(PYTHONS)

pictures: setup-dev ## the pictures of the READMEs, from a new demonstration (needs Chromium)
	@$(BIN)/python -m tests.pictures

bundle: setup-dev ## a folder with its own Python, for Linux and Windows without a network (KINDS=, CONDA_CHANNEL=)
	@$(BIN)/python tools/bundle.py $(KINDS)

setup:
	@$(PYTHON) tools/set_up.py

setup-dev:
	@$(PYTHON) tools/set_up.py --dev

setup-tests:
	@PYTHON="$(PYTHON)" bash tests/install_programs.sh --if-root
	@$(PYTHON) tools/set_up.py --dev

lock: ## for developers: resolve again, to the newest releases (needs uv)
	uv pip compile --upgrade --universal --python-version 3.11 --generate-hashes -q --no-header -o requirements.txt requirements.in
	uv pip compile --upgrade --universal --python-version 3.11 --generate-hashes -q --no-header -o requirements-dev.txt requirements-dev.in
	$(PYTHON) tools/set_up.py --dev
	$(BIN)/python tools/interpreter.py
