"""Selects the tests that a change needs, for .ci/changed. CONTRIBUTING.md#testing-a-change describes the rules."""
import collections
import dataclasses
import re
import subprocess
from pathlib import Path
from xml.etree import ElementTree

# The stages of .ci/run that an area selects from. A changed class also runs in the other stages of .ci/changed.
SHORT_STAGES = ('modules', 'lifecycle', 'cluster', 'integration')

# The annotations and the name of a test method, as the formatter lays them out.
METHOD = re.compile(r'(?m)^((?: +@.*\n(?: .*\n)*?)+?) +(?:void|\w+<.*>) (\w+)\(')
TAG = re.compile(r'@Tag\("(\w+)"\)')
TEST_SETTING = re.compile(r'<!--.*?-->|<(forkCount|testJar\.skip)>.*?</\1>'
                          r'|<dependency>(?:(?!</dependency>).)*<scope>test</scope>.*?</dependency>', re.DOTALL)

Test = collections.namedtuple('Test', 'file method stage tags')


class Mistake(Exception):
    """A user's mistake. The message names the remedy."""


@dataclasses.dataclass
class Selection:
    everything: list = dataclasses.field(default_factory=list)  # the paths that need all of .ci/run
    areas: set = dataclasses.field(default_factory=set)
    checked: set = dataclasses.field(default_factory=set)  # the modules for Error Prone
    units: set = dataclasses.field(default_factory=set)  # the files of unit tests
    tests: set = dataclasses.field(default_factory=set)
    left: set = dataclasses.field(default_factory=set)  # the affected tests that only .ci/full runs


def git(*arguments):
    """The output of a command, or None if it fails."""
    try:
        run = subprocess.run(['git', *arguments], capture_output=True, text=True, errors='replace')
    except FileNotFoundError:
        raise Mistake('git is not installed: run .ci/tools') from None
    return run.stdout if run.returncode == 0 else None


def changes(base):
    """Maps each path that has changed since BASE, or in the range BASE..END, to whether its `code` has changed."""
    if git('ls-files', '--error-unmatch', 'pom.xml') is None:
        raise Mistake('git finds no checkout here (`git status` says why): use a clone, or run .ci/run')
    base, dots, end = base.partition('..')
    end = end.removeprefix('.') or 'HEAD'
    for name in base, end:
        if git('rev-parse', '--verify', f'{name}^{{commit}}') is None:
            raise Mistake(f"there is no commit '{name}': name the branch or the commit that your change starts from")
    start = (git('merge-base', base, end) or '').strip()
    if not start:
        raise Mistake(f"'{base}' and '{end}' share no commit: name another base, or run git fetch --unshallow")
    names = git('diff', '--name-only', '--no-renames', '-z', start, *([end] if dots else []), '--')
    if not dots:
        names += git('ls-files', '--others', '--exclude-standard', '-z')

    def after(path):
        if dots:
            return git('show', f'{end}:{path}')
        return Path(path).read_text(errors='replace') if Path(path).is_file() else None

    return {path: not path.endswith(('.java', '.md', '/pom.xml'))
            or code(path, git('show', f'{start}:{path}')) != code(path, after(path))
            for path in sorted(filter(None, names.split('\0')))}


def code(path, text):
    """The code blocks of a page, a POM without the settings of its tests, or a class without its Javadoc."""
    if path.endswith('/pom.xml'):
        return re.sub(r'\s|</?properties>', '', TEST_SETTING.sub('', text or ''))
    if path.endswith('.md'):
        return re.findall(r'(?ms)^ *```.*?^ *```', text or '')
    return re.sub(r'(?ms)^ */\*\*\s.*?\*/\n', '', text or '')


def stage(module, tags):
    """The stage of .ci/changed that runs a test with these tags."""
    for tag in 'smoke', 'commands', 'packages', 'update':
        if tag in tags:
            return tag
    if module != 'tests/e2e':
        return 'long' if 'long' in tags else 'integration' if module == 'tests/integration' else 'modules'
    if 'sandbox' in tags or 'long' in tags and 'cluster' not in tags:
        return 'sandbox'
    if 'long' in tags:
        return 'sharding' if 'sharding' in tags else 'long-cluster'
    return 'lifecycle' if 'lifecycle' in tags else 'cluster'


def class_name(file):
    return file.partition('/src/test/java/')[2].removesuffix('.java').replace('/', '.')


def is_below(path, directory):
    return f'{path}/'.startswith(f'{directory}/')


class Checkout:
    """The modules, tests and areas in the working directory."""

    def __init__(self):
        self.modules = [it.text for it in ElementTree.parse('pom.xml').findall('{*}modules/{*}module')]
        poms = {module: ElementTree.parse(f'{module}/pom.xml') for module in self.modules}
        names = {pom.findtext('{*}artifactId'): module for module, pom in poms.items()}
        self.dependencies = {module: {names.get(it.text) for it in pom.findall('.//{*}dependency/{*}artifactId')}
                             for module, pom in poms.items()}
        self.forks = {module: int(pom.findtext('{*}properties/{*}forkCount', '1')) for module, pom in poms.items()}
        self.sources = {str(file): code(str(file), file.read_text(errors='replace'))
                        for module in self.modules for file in Path(module).glob('src/test/java/**/*.java')}
        self.units = {file for file in self.sources if file.endswith('Test.java')}
        self.tests = {test for file in self.sources if file.endswith('IT.java') for test in self.methods(file)}
        self.table = {}
        for words in (line.split() for line in Path('.ci/areas').read_text().splitlines() if line.strip() and line[0] != '#'):
            if words[0].startswith('['):
                section = self.table[words[0]] = {}
            else:
                section.setdefault(words[0], []).extend(words[1:])

    def methods(self, file):
        head, body = re.split(r'(?m)^(?:\w+ )*class ', self.sources[file], maxsplit=1)
        tagged = [(name, frozenset(TAG.findall(head + annotations)))
                  for annotations, name in METHOD.findall(body) if re.search(r'@\w*Test(Factory)?\b', annotations)]
        return [Test(file, name, stage(self.module(file), tags), tags) for name, tags in tagged]

    def module(self, path):
        return next((module for module in self.modules if is_below(path, module)), None)

    @staticmethod
    def java_files(modules):
        return [file for module in modules for file in Path(module).glob('src/**/*.java')]

    def with_dependents(self, module):
        found = [module]
        for known in found:
            found += [other for other in self.modules if known in self.dependencies[other] and other not in found]
        return set(found)

    def with_users(self, file):
        """A class of the tests, and the classes that use it, also through others."""
        found = [file]
        for known in found:
            name = class_name(known)
            imported = re.compile(rf'\b{re.escape(name)}\b')
            simple = re.compile(rf'\b{Path(known).stem}\b')
            package = f'package {name.rpartition(".")[0]};'
            found += [other for other, text in self.sources.items() if other not in found and Path(known).stem in text
                      and (simple if package in text else imported).search(text)]
        return set(found)

    def areas(self, path):
        """The areas of the longest row that fits a path, or None."""
        path = re.sub(r'/src/main/(java|resources)/io/setkeeper/\w+', '', path)
        row = max((row for row in self.table['[paths]'] if is_below(path, row)), key=len, default=None)
        return row and set(self.table['[paths]'][row]) - {'-'}

    def tests_of(self, area):
        names = [name.partition('#') for name in self.table['[tests]'].get(area, [])]
        return {test for test in self.tests for name, _, method in names
                if test.file.endswith(f'/{name}.java') and test.method.startswith(method)}


def select(checkout, changed):
    """What the result of `changes` needs."""
    selection = Selection()
    modules = set()  # those whose unit tests all run
    tests = set()  # those that run if .ci/run has them
    for path, is_code in changed.items():
        module = checkout.module(path)
        if module and path.endswith('.java'):
            selection.checked.add(module)
        if path == f'{module}/pom.xml':
            modules.add(module)
        if path.endswith('.md'):  # A test that opens the file itself also reads its prose.
            tests |= {test for test in checkout.tests if f'../{path}"' in checkout.sources[test.file]}
        if not is_code:
            continue
        if module and is_below(path, f'{module}/src/test/java') and path.endswith('.java'):
            users = checkout.with_users(path)
            selection.checked |= {checkout.module(file) for file in users}
            selection.units |= users & checkout.units
            tests |= {test for test in checkout.tests if test.file in users}
            selection.tests |= {test for test in checkout.tests if test.file == path}
            if any(test.stage == 'commands' for test in checkout.tests if test.file in users):
                selection.everything.append(path)
            continue
        if is_below(path, f'{module}/src/test/expected'):
            readers = [file for file, text in checkout.sources.items() if is_below(file, module) and 'ExpectedFile' in text]
            users = set().union(*map(checkout.with_users, readers))
            modules.add(module)
            tests |= {test for test in checkout.tests if test.file in users}
            continue
        tests |= {test for test in checkout.tests if module and is_below(test.file, module)}
        if is_below(path, f'{module}/src/test'):
            modules |= checkout.with_dependents(module)
            continue
        areas = checkout.areas(path)
        if areas is None:
            selection.everything.append(path)
        selection.areas |= areas or set()
        if module:
            modules |= checkout.with_dependents(module)
            selection.checked |= checkout.with_dependents(module)
        elif not path.endswith('.md') and areas:
            modules |= set(checkout.modules)  # Many of them read deploy/ or examples/.

    selection.units |= {file for file in checkout.units if checkout.module(file) in modules or reads_the_checkout(checkout.sources[file])}
    tests = tests.union(*map(checkout.tests_of, selection.areas))
    selection.tests |= {test for test in tests if test.stage in SHORT_STAGES}
    selection.left = {test for test in tests - selection.tests if test.stage not in ('smoke', 'commands')}
    covered = ('smoke', 'commands', *SHORT_STAGES) if selection.everything else ('smoke',)
    selection.tests = {test for test in selection.tests if test.stage not in covered}
    return selection


def reads_the_checkout(source):
    """Whether a unit test reads pages, scripts or the sources of all modules, so that any change can break it."""
    return re.search(r'Checkout\.|"\.\.[/"]', source) and re.search(r'docs[/"]|\.md"|pom\.xml|\.ci/', source)
