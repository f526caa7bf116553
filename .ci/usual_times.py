"""The usual times of .ci/run, and the time of a selection that follows from them."""
import collections
from pathlib import Path

from selection import SHORT_STAGES, Mistake, class_name

TABLE = Path('.ci/usual-times.tsv')
HEADER = '# The seconds of one .ci/run. `.ci/changed --update-times` writes this file.\n'

# A part of each stage's command in .ci/run, and the number of classes that the stage runs at a time on two processors.
STAGES = {
    'verify': ('mvn -B verify', 3),
    'modules': ('!tests/e2e,!tests/integration', 1),
    'lifecycle': ('--tags lifecycle', 1),
    'cluster': ('--tags !lifecycle', 2),
    'integration': ('-Pintegration', 2),
    'commands': ('.ci/play commands', 1),
}
# The stages that .ci/run starts at the lowest priority, and their programs. Their elapsed time there is mostly waiting.
BACKGROUND = {
    'check': ('.ci/check', ('java Analyze.java', 'java Format.java')),
    'simulator': ('simulate', ('java setkeeper-cli simulate',)),
}
QUICK = '(any other unit test)'
QUICK_SECONDS = 3


def update(checkout, file):
    """Writes the table from the times.tsv of a complete .ci/run."""
    remedy = 'let .ci/run finish, and name its target/times.tsv'
    rows = collections.defaultdict(list)
    try:
        for seconds, kind, name in (line.split('\t') for line in Path(file).read_text().splitlines()):
            rows[kind].append((name, float(seconds)))
    except (OSError, ValueError):
        raise Mistake(f"can't read times from {file}: {remedy}") from None

    def elapsed(part):
        found = [seconds for name, seconds in rows['stage'] if part in name and '-Dtest=' not in name]
        if not found:
            raise Mistake(f"{file} has no stage with '{part}': {remedy}")
        return found[-1]

    table = {stage: elapsed(part) for stage, (part, _) in STAGES.items()}
    table['verify'] += sum(seconds for name, seconds in rows['stage'] if name.startswith('mvn -B package'))
    for stage, (part, programs) in BACKGROUND.items():
        table[stage] = sum(seconds for name, seconds in rows['cpu'] if name.startswith(programs)) or elapsed(part)

    measured = collections.Counter(dict(rows['test']))
    for name, seconds in rows['class']:
        measured[name.partition('$')[0]] += seconds
    units = {name: measured[name] for name in map(class_name, checkout.units)}
    quick = [seconds for seconds in units.values() if seconds < QUICK_SECONDS]
    table[QUICK] = sum(quick) / max(len(quick), 1)
    names = {name for name, seconds in units.items() if seconds >= QUICK_SECONDS}
    names |= {class_name(test.file) for test in checkout.tests if test.stage in SHORT_STAGES}
    names |= {step_name(test) for test in checkout.tests if test.stage == 'lifecycle'}
    table |= {name: measured[name] for name in sorted(names) if name in measured}
    TABLE.write_text(HEADER + ''.join(f'{round(seconds, 2):g}\t{name}\n' for name, seconds in table.items()))


def step_name(test):
    return f'{class_name(test.file)}.{test.method}'


class UsualTimes:
    """A stage takes a fixed time, such as that of the build or of the cluster's start, and the time of its classes."""

    def __init__(self, checkout):
        self.checkout = checkout
        rows = (line.split('\t') for line in TABLE.read_text().splitlines() if line[0] != '#')
        self.table = {name: float(seconds) for seconds, name in rows}

    def of_run(self):
        return in_order(self.table) + self.table['commands']

    def of(self, selection):
        """The seconds of a selection, without the tests of `unknown`."""
        if selection.everything:
            return self.of_run()
        stages = collections.Counter()
        for stage in 'verify', *SHORT_STAGES:
            if classes := self.classes(stage, selection):
                # The first stage on a cluster builds the images.
                first = 'lifecycle' if stage == 'cluster' and 'lifecycle' not in stages else stage
                fixed = self.table[first] - self.side_by_side(first, self.classes(first, self.checkout))
                stages[stage] = max(fixed, 0) + self.side_by_side(stage, classes)
        share = len(self.checkout.java_files(selection.checked)) / len(self.checkout.java_files(self.checkout.modules))
        background = share * self.table['check'] + ('simulator' in selection.areas) * self.table['simulator']
        return max(in_order(stages), stages['verify'] + background)

    def unknown(self, selection):
        """The selected tests that have no usual time: the new ones, and those of .ci/full."""
        return {test for test in selection.tests if test.stage not in SHORT_STAGES or class_name(test.file) not in self.table}

    def classes(self, stage, among):
        """The seconds of each class that a stage runs of a selection or of the checkout. For `verify`, those of each module."""
        if stage == 'verify':
            modules = collections.Counter()
            for file in among.units:
                module = self.checkout.module(file)
                modules[module] += self.table.get(class_name(file), self.table[QUICK]) / self.checkout.forks[module]
            return list(modules.values())
        seconds = {test.file: self.table.get(class_name(test.file), 0) for test in among.tests if test.stage == stage}
        for test in self.checkout.tests - among.tests:
            if test.file in seconds:
                seconds[test.file] -= self.table.get(step_name(test), 0)
        return list(seconds.values())

    @staticmethod
    def side_by_side(stage, classes):
        return max([sum(classes) / STAGES[stage][1], *classes])


def in_order(stages):
    return stages['verify'] + max(stages['modules'], stages['lifecycle']) + stages['cluster'] + stages['integration']
