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

    def test_a_pass_on_a_changed_tree_is_not_recorded(self):
        for path in RULE, 'untracked':
            with self.subTest(path):
                self.write(path, 'changed')
                self.assertRegex(self.execute('.ci/full', 'standby').stderr, 'not clean.*\n.*standby has passed, but is not recorded')
                self.assertEqual(self.recorded(), {})
                self.commit()

    def test_a_pass_is_not_recorded_if_the_tree_changes_during_the_run(self):
        self.write('.ci/e2e', '#!/bin/sh\necho changed >docs/page.md\n')
        self.commit()
        self.full('standby')
        self.assertEqual(self.recorded(), {})

    def test_a_pass_is_not_recorded_if_the_build_had_changes_that_are_gone(self):
        self.write('.ci/e2e', '#!/bin/sh\nrm untracked\n')
        self.commit()
        self.write('untracked', '')
        self.full('standby')
        self.assertEqual(self.recorded(), {})

    def test_without_git_the_parts_run_and_nothing_is_recorded(self):
        shutil.rmtree(self.root / '.git')
        self.assertEqual((self.full('standby'), self.recorded()), (['standby'], {}))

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
        printed = [re.search(r'seeds of this run: (.*)', self.ok('.ci/full', 'seeds-properties'))[1] for _ in range(2)]
        self.assertNotEqual(*printed)
        self.assertEqual(re.findall(r'-Dtest=(\S+) .* (-Dproperty.*) initialize', self.log.read_text()), [('io/setkeeper/web/SortTest.java', it) for it in printed])
        self.assertEqual(self.execute('.ci/full', 'seeds-properties', FAILING='report').returncode, 1)

    def test_a_mistake_gets_one_message_with_the_remedy_and_starts_nothing(self):
        for arguments, remedy in (('clu', '--list'), ('sandbox=3', '--list'), ('random=0', 'random=40'), ('--stalest x', 'such as 2'),
                                  ('--stalest 0', 'such as 2'), ('sandbox --stalest', 'usage:')):
            self.assert_refused(arguments.split(), remedy, '.ci/full')
        self.assertFalse(self.log.exists())


class PartsTest(Repository):
    """Applies the options of each part, as JUnit and Maven would, to the tests of this checkout."""
    commands = None

    def setUp(self):
        if not PartsTest.commands:
            super().setUp()
            for program in '.ci/play', '.ci/e2e':
                self.write(program, PRINTING_STUB)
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
        for name, tags, parts in (('web/NewIT', '', ['integration-modules']), ('backup/NewIT', '', ['integration-backup', 'backups-other']),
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
