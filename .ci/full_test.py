"""Tests of .ci/full in the small repository of changed_test.py, and of its parts with the tests of this checkout."""
import collections
import contextlib
import functools
import re
import shutil
import unittest
from fnmatch import fnmatchcase
from pathlib import Path

from changed_test import RULE, Repository, test_file
from selection import Checkout, Test

RECORD = '.ci/last-passed.tsv'
CLASSES = '.ci/passed-classes.tsv'
ALL = ['PageIT', 'RestoreIT', 'SlowIT']
MAVEN = r'''#!/bin/bash
mkdir -p cli/target/dist tests/e2e/target/test-classes && touch cli/target/dist/built
[[ $* == *failsafe* ]] || exit 0
for class in PageIT RestoreIT 'SlowIT$Inner' SlowIT; do
  [[ $* != *"!io/setkeeper/integration/${class%[$]*}"* ]] || continue
  [ "$class" = "$BROKEN" ] && failures=1 failed=yes || failures=0
  echo "[INFO] Tests run: 1, Failures: $failures, Errors: 0, Skipped: 0, Time elapsed: 100.2 s -- in io.setkeeper.integration.$class"
done
[ -n "$failed" ] || [ "$BROKEN" = maven ] || echo '[INFO] BUILD SUCCESS'
'''
PRINTING_STUB = '#!/bin/sh\nIFS="\t"\necho "${0##*/}\t$*"\n'


class FullTest(Repository):
    def setUp(self):
        super().setUp()
        self.write(RECORD, '')
        self.commit()

    def full(self, *arguments):
        """The parts that a successful run has run."""
        return re.findall(r'(?m)^=== part (.*)', self.ok('.ci/full', *arguments))

    def recorded(self):
        rows = (line.split('\t') for line in (self.root / RECORD).read_text().splitlines()[1:])
        return {name: rest for name, *rest in rows if rest != ['never']}

    def passed_on(self, usual, **dates):
        rows = ((part, dates.get(part, usual)) for part in self.ok('.ci/full', '--list').split())
        self.write(RECORD, ''.join(f'{part}\tabc\t{date}T00:00:00Z\t600\n' for part, date in rows if date))

    def test_a_group_runs_each_of_its_parts_once(self):
        self.assertEqual(self.full('releases-8.3', 'releases', 'sandbox'), ['releases-8.3', 'releases-5.0', 'sandbox'])

    def test_the_list_has_only_names_and_they_keep_their_groups(self):
        groups = {line.partition('-')[0] for line in self.ok('.ci/full', '--list').splitlines()}
        self.assertEqual(groups, set('integration backups cluster lifecycle sandbox releases oldest sharding standby packages seeds random update'.split()))

    def test_each_pass_is_recorded_with_its_commit_date_and_time(self):
        self.write('.ci/e2e', '#!/bin/sh\n[ "$2" != standby ] || sleep 1\n')
        self.commit()
        self.full('standby', 'sharding')
        self.assertEqual(list(self.recorded()), ['sharding', 'standby'])
        self.assertRegex(' '.join(self.recorded()['standby']), rf'^{self.ok("git", "rev-parse", "HEAD")[:12]} \d{{4}}-\d\d-\d\dT[\d:]{{8}}Z [1-9]\d*$')

    def test_a_failed_part_keeps_its_last_pass_and_does_not_stop_the_others(self):
        self.passed_on('2020-01-01')
        run = self.execute('.ci/full', 'standby', 'seeds-new', FAILING='e2e')
        self.assertEqual((run.returncode, run.stderr.splitlines()[-1]), (1, '.ci/full: failed: standby'))
        self.assertEqual([self.recorded()[part][0] == 'abc' for part in ('standby', 'seeds-new')], [True, False])

    def test_it_tests_the_commit_and_says_that_it_ignores_other_changes(self):
        self.write('.ci/e2e', '#!/bin/sh\n[ ! -e untracked ] && grep -q Text docs/page.md\n')
        self.commit()
        self.write('untracked', '')
        self.write('docs/page.md', 'changed')
        self.assertIn('uncommitted changes are not tested', self.execute('.ci/full', 'standby').stderr)
        self.assertEqual(list(self.recorded()), ['standby'])

    def test_the_copy_follows_the_commits_and_keeps_only_its_build(self):
        self.write('.ci/e2e', '#!/bin/sh\ntouch left target/built; echo changed >docs/page.md\n')
        self.commit()
        self.full('standby')
        self.write('.ci/e2e', '#!/bin/sh\n[ ! -e left ] && [ -e target/built ] && grep -q Text docs/page.md\n')
        self.commit()
        self.full('sharding')
        self.assertEqual((self.root / 'docs/page.md').read_text()[:4], 'Text')

    def test_a_directory_with_other_files_is_not_taken_for_the_copy(self):
        self.variables['SETKEEPER_FULL'] = str(self.root)
        self.assert_refused(['standby'], 'an empty directory', '.ci/full')

    def test_a_second_run_is_refused(self):
        self.write('.ci/e2e', '#!/bin/sh\n.ci/full sharding 2>&1 | grep -q "another run uses"\n')
        self.commit()
        self.assertEqual(self.full('standby'), ['standby'])

    def test_without_git_it_is_refused(self):
        shutil.rmtree(self.root / '.git')
        self.assert_refused(['standby'], 'clone the repository', '.ci/full')

    def test_the_stalest_parts_are_those_that_never_passed_and_then_the_oldest(self):
        self.passed_on('2020-03-01', update=None, standby='2020-01-01', sandbox='2020-02-01', oldest='2020-02-02')
        self.assertEqual(self.ok('.ci/full', '--status').split()[:7], ['update', 'never', 'standby', 'abc', '2020-01-01T00:00:00Z', '10', 'min'])
        self.assertEqual([self.full('--stalest'), self.full('--stalest', '2')], [['update'], ['standby', 'sandbox']])

    def test_the_random_part_takes_its_minutes(self):
        self.full('random')
        self.full('random=5')
        self.assertEqual(re.findall(r'historyMinutes=(\d+)', self.log.read_text()), ['40', '5'])

    def test_a_short_random_run_is_not_recorded(self):
        self.full('random=39')
        self.assertEqual(self.recorded(), {})
        self.full('random=40')
        self.assertEqual(list(self.recorded()), ['random'])

    def test_the_seeded_unit_tests_get_other_seeds_in_each_run_and_these_are_printed(self):
        self.java('web/SortTest', uses='Property.sample(9, any -> {})', works='')
        self.commit()
        printed = [re.search(r'seeds of this run: (.*)', self.ok('.ci/full', 'seeds-properties'))[1] for _ in range(2)]
        self.assertNotEqual(*printed)
        self.assertEqual(re.findall(r'-Dtest=(\S+) .* (-Dproperty.*) initialize', self.log.read_text()), [('io/setkeeper/web/SortTest.java', it) for it in printed])
        self.assertEqual(self.execute('.ci/full', 'seeds-properties', FAILING='report').returncode, 1)

    def test_a_mistake_gets_one_message_with_the_remedy_and_starts_nothing(self):
        for arguments, remedy in (('clu', '--list'), ('sandbox=3', '--list'), ('random=0', 'random=40'), ('--stalest x', 'such as 2'),
                                  ('--stalest 0', 'such as 2'), ('sandbox --stalest', 'usage:')):
            self.assert_refused(arguments.split(), remedy, '.ci/full')
        self.assertFalse(self.log.exists())


class ContinuationTest(Repository):
    """Runs a part with the real .ci/play, and a Maven in which the class that BROKEN names fails."""

    def setUp(self):
        super().setUp()
        shutil.copy(Path(__file__).parent / 'play', self.root / '.ci')
        self.write('bin/mvn', MAVEN)
        self.write(RECORD, '')
        self.write(CLASSES, '')
        self.commit()

    def classes(self, *options, broken=''):
        """The exit code of a run, and the classes that it has run."""
        run = self.execute('.ci/full', *options, 'integration-other', BROKEN=broken)
        return run.returncode, re.findall(r'-- in io\.setkeeper\.integration\.(\w+)$', run.stdout, re.M)

    def test_a_failed_part_continues_and_a_passed_one_begins_again(self):
        first = self.ok('git', 'rev-parse', 'HEAD')[:12]
        self.assertEqual(self.classes(broken='RestoreIT'), (1, ALL))
        self.write(RULE, 'repaired')
        self.commit()
        self.assertEqual(self.classes(), (0, ['RestoreIT']))
        # The two other classes took 100 seconds each, at the same time.
        self.assertRegex((self.root / RECORD).read_text(), rf'integration-other\t{first}\t\S+\t1[01]\d\n')
        self.assertEqual(self.classes(), (0, ALL))
        self.assertEqual(len((self.root / CLASSES).read_text().splitlines()), len(ALL))

    def test_a_class_that_has_changed_runs_again(self):
        self.classes(broken='RestoreIT')
        self.java('integration/SlowIT', 'long', worksToo='')
        self.commit()
        self.assertEqual(self.classes(), (0, ['RestoreIT', 'SlowIT']))

    def test_again_repeats_all_classes(self):
        self.classes(broken='RestoreIT')
        self.assertEqual(self.classes('--again'), (0, ALL))

    def test_a_class_with_a_failed_nested_class_has_not_passed(self):
        self.classes(broken='SlowIT$Inner')
        self.assertEqual(self.classes(), (0, ['SlowIT']))

    def test_after_a_failure_outside_the_classes_all_run_again(self):
        self.assertEqual(self.classes(broken='maven'), (1, ALL))
        self.assertEqual(self.classes(), (0, ALL))

    def test_a_part_that_was_stopped_after_its_last_class_passes(self):
        self.classes()
        self.write(RECORD, '')
        self.assertEqual(self.classes(), (0, []))


class PartsTest(Repository):
    """Applies the options of each part, as JUnit and Maven would, to the tests of this checkout."""
    commands = None

    def setUp(self):
        if not PartsTest.commands:
            super().setUp()
            for program in '.ci/play', '.ci/e2e':
                self.write(program, PRINTING_STUB)
            self.commit()
            self.variables['SETKEEPER_CLUSTER'] = 'cluster'
            sections = self.ok('.ci/full').split('\n=== part ')[1:]
            PartsTest.commands = [(it.split()[0], line.split('\t')) for it in sections for line in re.findall(r'(?m)^(?:play|e2e)\t.*', it)]

    def parts_of(self, test):
        return [part for part, command in self.commands if runs(command, test)]

    def test_every_long_test_is_in_a_part(self):
        long = [test for test in real_tests() if 'long' in test.tags]
        self.assertGreater(len(long), 300)
        # These parts repeat some tests with other versions, so they do not count.
        self.assertEqual([test for test in long if all(part.startswith(('releases', 'oldest')) for part in self.parts_of(test))], [])

    def test_a_split_group_runs_no_test_twice(self):
        for test in real_tests():
            groups = collections.Counter(re.match(r'lifecycle-\w+|\w+', part)[0] for part in self.parts_of(test) if 'releases' not in part)
            self.assertLessEqual(max(groups.values(), default=0), 1, test)

    def test_every_class_that_a_part_names_has_a_test_there(self):
        for part, command in self.commands:
            for pattern in filter(lambda it: it[0] != '!', option(command, '-Dit.test', '*IT').split(',')):
                if pattern != '*IT' and part != 'oldest':
                    self.assertTrue(any(is_named(pattern, test) and runs(command, test) for test in real_tests()), f'{part}: {pattern}')

    def test_a_new_class_lands_in_the_part_for_its_module_and_tags(self):
        for name, tags, parts in (('web/NewIT', '', ['integration-modules']), ('backup/NewIT', '', ['backups-other']),
                                  ('integration/NewIT', '', ['integration-other']), ('integration/NewBackupIT', '', ['backups-agent']),
                                  ('e2e/NewIT', '', ['sandbox']), ('e2e/NewIT', 'cluster', ['cluster-other']),
                                  ('e2e/HistoryIT', 'cluster random', ['random']), ('e2e/UpdateIT', 'cluster update', ['update'])):
            self.assertEqual(self.parts_of(Test(test_file(name), 'works', '', frozenset(['long', *tags.split()]))), parts, name)


@functools.cache
def real_tests():
    with contextlib.chdir(Path(__file__).parent.parent):
        return Checkout().tests


def option(command, name, default=''):
    return next(iter(re.findall(rf'\t{name}[\t=]([^\t]*)', '\t'.join(command))), default)


def runs(command, test):
    """Whether a call of .ci/play or .ci/e2e runs a test."""
    module = test.file.partition('/src/')[0]
    if command[0] == 'e2e':
        in_module = module == 'tests/e2e'
        tags = f'({option(command, "--tags", "any")}) & !{"cluster" if "--sandbox" in command else "sandbox"}'
    else:
        excluded = option(command, '-pl', '!tests/e2e').split(',')
        in_module = module == 'tests/integration' if '-Pintegration' in command else f'!{module}' not in excluded
        tags = command[1]
    if not in_module or not has_tags(tags, test.tags):
        return False
    patterns = [it for it in option(command, '-Dit.test', '*IT').split(',') if is_named(it.lstrip('!'), test)]
    return bool(patterns) and not any(it.startswith('!') for it in patterns)


@functools.cache
def has_tags(expression, tags):
    values = re.sub(r'\w+', lambda it: str(it[0] == 'any' or it[0] in tags), expression)
    return eval(values.replace('&', ' and ').replace('|', ' or ').replace('!', ' not '))


def is_named(pattern, test):
    return fnmatchcase(test.file, f'*/{pattern.replace("**/", "")}.java')


if __name__ == '__main__':
    unittest.main()
