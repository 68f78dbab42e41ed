# SPDX-License-Identifier: Apache-2.0
"""Finds the packages that a test needs: those that tests/needs.ini gives to any file that the test runs or imports."""
import ast
import configparser
import dataclasses
import fnmatch
import functools
import os
import re
import sys
from pathlib import Path

TABLE = "tests/needs.ini"
SCRIPT_SUFFIXES = (".py", ".sh", ".mjs")
# The installers and their tests name many packages, and use none.
IGNORED = ("deploy/deps.sh", "tests/run.sh", "tests/lint.sh", "tests/deps/test_*")


@dataclasses.dataclass(frozen=True)
class Package:
    name: str
    modules: tuple = ()
    programs: tuple = ()
    used_by: tuple = ()
    only_named_by: tuple = ()


@dataclasses.dataclass
class Source:
    """What a file says outside its comments."""
    imports: list  # Python modules, as dotted names
    strings: list  # the string literals of Python and C; the lines of other languages
    paths: list  # words that could be the path of a script
    commands: list  # the programs that Python or JavaScript starts by a literal name


def matches(path, globs):
    return any(fnmatch.fnmatchcase(path, glob) for glob in globs)


def text_of(node):
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else ""


def started_programs(call):
    function = f"{getattr(call.func.value, 'id', '')}.{call.func.attr}"
    if not call.args or not (function.startswith("subprocess.") or function in ("procs.Process", "shutil.which")):
        return []
    argv = getattr(call.args[0], "elts", None) or call.args
    return [os.path.basename(word) for word in text_of(argv[0]).split()[:1]]


def read_python(text, path):
    source, seen = Source([], [], [], []), set()
    for node in ast.walk(ast.parse(text, path)):
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in seen:
            source.strings.append(node.value)
        elif isinstance(node, ast.Expr):  # a docstring
            seen.add(node.value)
        elif isinstance(node, ast.Import):
            source.imports += [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            package = Path(path).parents[node.level - 1].parts if node.level else ()
            module = ".".join([*package, *filter(None, [node.module])])
            source.imports += [module, *(f"{module}.{alias.name}" for alias in node.names)]
        elif isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
            source.commands += started_programs(node)
            if node.func.attr == "join" and len(node.args) > 2 and all(map(text_of, node.args[1:])):  # os.path.join()
                source.strings.append("/".join(map(text_of, node.args[1:])))
                seen.update(node.args[1:])
    source.paths = [text for text in source.strings if re.fullmatch(r"[\w./-]*[.-][\w-]+", text)]
    return source


def read_c(text):
    starts_programs = re.search(r"\b(system|popen|exec[lv]p?e?|\w*spawn\w*)\(", text)
    return Source([], re.findall(r'"((?:[^"\\\n]|\\.)*)"', text) if starts_programs else [], [], [])


def read_other(text):
    lines = [line for line in text.splitlines() if not line.lstrip().startswith(("#", "//"))]
    code = "\n".join(lines)
    words = re.findall(r"(?<![\w$./-])(?:\$\w+)?([\w./-]+)", code)
    commands = re.findall(r"\b(?:spawn\w*|execFile\w*|installed)\('([\w.+-]+)'", code)
    return Source([], lines, [word for word in words if word.endswith(SCRIPT_SUFFIXES)], commands)


class Needs:
    """All paths are relative to the root of the sources."""

    def __init__(self, root):
        self.root = Path(root)
        table = configparser.ConfigParser(interpolation=None, delimiters="=")
        table.optionxform = str
        table.read_string((self.root / TABLE).read_text(), TABLE)
        rows = {name: {key: tuple(value.split()) for key, value in table[name].items()} for name in table.sections()}
        self.always, self.loads = rows.pop("ALWAYS", {}), rows.pop("LOADS", {})
        self.never_run = rows.pop("NEVER RUN", {})
        self.not_tests = rows.pop("NOT TESTS", {}).get("files", ())
        self.packages = [Package(name, **row) for name, row in rows.items()]

    @functools.cached_property
    def scripts(self):
        found = [path for folder in ("tests", "chaos", "docs/examples") for path in (self.root / folder).rglob("*")
                 if path.suffix in SCRIPT_SUFFIXES and "node_modules" not in path.relative_to(self.root).parts]
        found += [path for path in self.root.glob("deploy/*") if path.is_file() and os.access(path, os.X_OK)]
        scripts = (str(path.relative_to(self.root)) for path in found)
        return sorted(script for script in scripts if not matches(script, IGNORED))

    @functools.cached_property
    def by_name(self):
        scripts = {}
        for script in self.scripts:
            scripts.setdefault(os.path.basename(script), []).append(script)
        return scripts

    @functools.cache
    def source(self, path):
        text = (self.root / path).read_text()
        if path.endswith(".py") or re.match("#!.*python", text):
            return read_python(text, path)
        return read_c(text) if path.endswith(".c") else read_other(text)

    def scripts_ending_in(self, tail):
        return [script for script in self.by_name.get(os.path.basename(tail), ()) if f"/{script}".endswith("/" + tail)]

    def find_script(self, name, user):
        """The script of that name beside its user, or else every script that the name could mean."""
        beside = os.path.normpath(os.path.join(os.path.dirname(user), name.lstrip("/")))
        if beside != user and beside in self.scripts_ending_in(beside):
            return [beside]
        return self.scripts_ending_in(re.sub(r"^(\.*/)+", "", name))

    def find_module(self, name, user):
        if name.split(".")[0] in sys.stdlib_module_names:
            return []
        path, folder = name.replace(".", "/"), self.root / os.path.dirname(user)
        if name == folder.name and not (folder / f"{name}.py").exists():  # the user's own package
            return []
        return self.find_script(path + ".py", user) or self.find_script(path + "/__init__.py", user)

    @functools.cache
    def used_files(self, path):
        source = self.source(path)
        return {*(file for name in source.imports for file in self.find_module(name, path)),
                *(file for name in source.paths if name != Path(path).name for file in self.find_script(name, path)),
                *(file for glob in self.loads.get(path, ()) for file in fnmatch.filter(self.scripts, glob))}

    def first_files(self, test):
        """The scripts on the test's command line, or the source of a unit test."""
        words = [word.removeprefix(f"{self.root}/") for word in test.command]
        files = {os.path.normpath(word) for word in words}.intersection(self.scripts)
        if "unittest" in words:
            files.update(self.find_module(words[-1], ""))
        sources = (f"{label}/test_{test.name.partition('.')[2]}.c" for label in test.labels)
        return files | {source for source in sources if (self.root / source).is_file()}

    def files(self, test):
        files = list(self.first_files(test))
        for file in files:
            files += self.used_files(file).difference(files)
        return files

    @functools.cache
    def imported_by(self, path):
        modules = {name.split(".")[0] for name in self.source(path).imports}
        return {package.name for package in self.packages if not modules.isdisjoint(package.modules)}

    @functools.cache
    def run_by(self, path):
        return {package.name for package in self.packages if matches(path, package.used_by)}

    def never_runs(self, test, package):
        return any(matches(test.name, [tests]) and matches(package, globs) for tests, globs in self.never_run.items())

    def of_tests(self, tests):
        packages = set()
        for test in tests:
            for file in self.files(test):
                packages |= self.imported_by(file)
                packages.update(name for name in self.run_by(file) if not self.never_runs(test, name))
        return packages
