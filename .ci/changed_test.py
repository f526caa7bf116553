"""Tests of .ci/changed in a small repository. Its Maven and the scripts that run tests only record their arguments."""
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

MODULES = {'product/core': [], 'product/backup': ['core'], 'product/web': [], 'cli': ['backup', 'web'],
           'tests/integration': [], 'tests/e2e': []}
AREAS = '''
[tests]
membership  LifecycleIT#fails RecipeIT SlowIT
backup      LifecycleIT#restores RestoreIT
web         PageIT
[paths]
product/core/rules   membership simulator
product/backup       backup
product/backup/page  web
deploy               web
docs                 web
'''
TIMES = '''
400 stage mvn -B verify
50 stage .ci/play !long -pl !tests/e2e,!tests/integration
1000 stage .ci/e2e --releases 8.0 --tags lifecycle & !long
200 stage .ci/e2e --releases 8.0 --tags !lifecycle & !long
1370 stage .ci/play !long -Pintegration
30 stage .ci/play commands -pl cli
2500 stage when_idle .ci/check
90 cpu java Analyze.java
1500 cpu java setkeeper-cli simulate
100 class io.setkeeper.core.RuleTest
100 class io.setkeeper.web.PageTest
40 class io.setkeeper.backup.ReplayIT
900 class io.setkeeper.e2e.LifecycleIT
500 test io.setkeeper.e2e.LifecycleIT.fails
300 test io.setkeeper.e2e.LifecycleIT.restores
180 class io.setkeeper.e2e.RecipeIT
1310 class io.setkeeper.integration.PageIT
60 class io.setkeeper.integration.RestoreIT
'''
STUB = '''#!/bin/sh
echo "${0##*/} $*" >>"$CALLS"
[ "${0##*/}" != "$FAILING" ] || exit 7
'''
RULE = 'product/core/src/main/java/io/setkeeper/core/rules/Rule.java'
BACKUP = 'product/backup/src/main/java/io/setkeeper/backup/Backup.java'
SHORT = 'play !smoke & !long & !packages & !commands'


def test_file(name):
    package = name.partition('/')[0]
    return f'{next(it for it in MODULES if it.endswith(package))}/src/test/java/io/setkeeper/{name}.java'


class Repository(unittest.TestCase):
    def setUp(self):
        outside = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root, self.log = outside / 'checkout', outside / 'calls'
        self.variables = {'PATH': f'{self.root}/bin:{os.environ["PATH"]}', 'CALLS': str(self.log), 'GIT_CONFIG_NOSYSTEM': '1',
                          'SETKEEPER_FULL': str(outside / 'copy')}
        shutil.copytree(Path(__file__).parent, self.root / '.ci')
        for program in 'bin/mvn bin/micromamba setkeeper .ci/check .ci/e2e .ci/play .ci/report .ci/tools'.split():
            self.write(program, STUB).chmod(0o755)
        self.write('.ci/cpu', '#!/bin/sh\n')
        self.write('.ci/areas', AREAS)
        self.write('.ci/usual-times.tsv', '')
        self.write('.gitignore', 'target/\n__pycache__/\nusual-times.tsv\n')
        self.write('pom.xml', f'<project><modules>{"".join(f"<module>{it}</module>" for it in MODULES)}</modules></project>')
        for module, used in MODULES.items():
            dependencies = ''.join(f'<dependency><artifactId>{it}</artifactId></dependency>' for it in used)
            self.write(f'{module}/pom.xml', f'<project><artifactId>{Path(module).name}</artifactId>{dependencies}</project>')
        self.write(RULE, '/** A rule. */\nclass Rule {}\n')
        self.write('tests/simulator/src/main/Seed', '')
        self.write('docs/page.md', 'Text\n```sh\nup\n```\n')
        for name in 'core/RuleTest', 'backup/BackupTest', 'web/PageTest', 'cli/MainTest', 'backup/ReplayIT', 'integration/PageIT', 'e2e/RecipeIT':
            self.java(name, works='')
        self.java('cli/DocsTest', uses='Path.of("../docs/page.md")', works='')
        self.java('cli/CoverageIT', 'commands', works='')
        self.java('integration/Bucket')
        self.java('integration/Shop', uses='Bucket')
        self.java('integration/RestoreIT', uses='Shop', works='', survives='long')
        self.java('integration/SlowIT', 'long', works='')
        self.java('e2e/LifecycleIT', 'cluster lifecycle', fails='', restores='', restoresSlowly='long')
        self.git('init', '--initial-branch=main')
        self.commit()

    def write(self, path, text):
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def edit(self, path, old, new):
        self.write(path, (self.root / path).read_text().replace(old, new))

    def java(self, name, tags='', uses='', **methods):
        def annotations(words, indent):
            return ''.join(f'{indent}@Tag("{it}")\n' for it in words.split())

        package, _, simple = name.partition('/')
        body = ''.join(f'  @Test\n{annotations(own, "  ")}  void {method}() {{}}\n\n' for method, own in methods.items())
        self.write(test_file(name), f'package io.setkeeper.{package};\n{annotations(tags, "")}class {simple} {{\n{body}  {uses}\n}}\n')

    def execute(self, *command, **variables):
        # stages.sh changes the priority of its session.
        return subprocess.run(command, cwd=self.root, env=self.variables | variables, capture_output=True, text=True, start_new_session=True)

    def ok(self, *command):
        run = self.execute(*command)
        self.assertEqual(run.returncode, 0, run.stdout + run.stderr)
        return run.stdout

    def git(self, *arguments):
        self.ok('git', '-c', 'user.name=Test', '-c', 'user.email=test@example.org', *arguments)

    def commit(self):
        self.git('add', '--all')
        self.git('commit', '--message=Change')

    def assert_refused(self, arguments, remedy, program='.ci/changed'):
        run = self.execute(program, *arguments)
        self.assertEqual((run.returncode, run.stdout, run.stderr.count('\n')), (2, '', 1), run.stderr)
        self.assertIn(remedy, run.stderr)


class ChangedTest(Repository):
    def dry_run(self, *arguments):
        return self.ok('.ci/changed', '--dry-run', *arguments)

    def selected(self, *arguments):
        """The rows of a dry run, without those that every change has."""
        rows = dict(re.findall(r'(?m)^([a-z-]+)  +(.*)', self.dry_run(*arguments)))
        return {name: it for name, it in rows.items() if it not in ('none', '--no-java', 'cli/DocsTest')}

    def calls(self, command):
        self.log.write_text('')
        self.ok(command)
        return self.log.read_text().splitlines()

    def update_times(self):
        self.write('target/times.tsv', re.sub(r'(?m)^(\d+) (\w+) ', r'\1\t\2\t', TIMES.lstrip()))
        self.ok('.ci/changed', '--update-times')

    def test_an_untracked_class_selects_its_dependents_its_own_tests_and_its_areas(self):
        self.write(BACKUP, 'class Backup {}')
        self.assertEqual(self.selected(), {
            'areas': 'backup', 'verify': 'backup/**/*Test cli/**/*Test', 'check': 'cli product/backup', 'modules': 'backup/ReplayIT',
            'lifecycle': 'e2e/LifecycleIT#restores', 'integration': 'integration/RestoreIT'})

    def test_the_longest_row_counts_and_fits_only_whole_names(self):
        self.write(BACKUP.replace('Backup.java', 'page/Page.java'), 'class Page {}')
        self.assertEqual(self.selected()['areas'], 'web')
        self.write(BACKUP.replace('Backup.java', 'pages/Page.java'), 'class Page {}')
        self.assertEqual(self.selected()['areas'], 'backup web')

    def test_an_area_leaves_out_long_tests_and_names_them(self):
        self.edit(RULE, '{}', '{ int a; }')
        self.assertNotIn('long', self.selected())
        self.assertIn('only .ci/full SlowIT\n', self.dry_run())

    def test_a_moved_class_counts_in_both_places(self):
        self.git('mv', RULE, str(self.write(BACKUP, '')), '--force')
        self.assertEqual(self.selected()['areas'], 'backup membership simulator')

    def test_commits_since_the_base_count_but_not_later_ones_on_the_base(self):
        self.git('branch', 'work')
        self.write('unlisted', '')
        self.commit()
        self.git('switch', 'work')
        self.write(BACKUP, 'class Backup {}')
        self.commit()
        self.assertEqual(self.selected()['areas'], 'backup')

    def test_a_range_ignores_the_changes_of_the_working_tree(self):
        self.edit(RULE, 'A rule', 'One rule')
        self.commit()
        self.edit(RULE, '{}', '{ int a; }')
        self.write('unlisted', '')
        self.assertEqual(self.selected('HEAD~1..HEAD'), {'check': 'product/core'})

    def test_a_page_selects_its_area_only_for_a_code_block(self):
        self.edit('docs/page.md', 'Text', 'Prose')
        self.assertEqual(self.selected(), {})
        self.assertIn('cli/DocsTest', self.dry_run())
        self.edit('docs/page.md', 'up', 'down')
        self.assertEqual(self.selected(), {'areas': 'web', 'integration': 'integration/PageIT'})

    def test_the_prose_of_a_page_selects_a_test_that_opens_it(self):
        self.java('integration/AlertsIT', uses='Path.of("../../docs/page.md")', works='')
        self.commit()
        self.edit('docs/page.md', 'Text', 'Prose')
        self.assertEqual(self.selected(), {'integration': 'integration/AlertsIT'})

    def test_a_pom_selects_its_area_only_for_more_than_the_settings_of_tests(self):
        self.edit('product/backup/pom.xml', '</project>', '<dependency><scope>test</scope></dependency></project>')
        self.assertEqual(self.selected(), {'verify': 'backup/**/*Test cli/DocsTest'})
        self.edit('product/backup/pom.xml', '>core<', '>web<')
        self.assertEqual(self.selected()['areas'], 'backup')

    def test_a_manifest_selects_all_unit_tests(self):
        self.write('deploy/set.yaml', '')
        self.assertEqual(self.selected()['verify'], 'backup/**/*Test cli/**/*Test core/**/*Test web/**/*Test')

    def test_a_changed_test_selects_itself_with_its_long_tests(self):
        self.edit(test_file('integration/RestoreIT'), 'works', 'runs')
        self.edit(test_file('core/RuleTest'), 'works', 'runs')
        self.assertEqual(self.selected(), {'verify': 'cli/DocsTest core/**/*Test', 'check': 'product/core tests/integration',
                                           'integration': 'integration/RestoreIT', 'long': 'integration/RestoreIT'})

    def test_a_class_is_selected_with_its_nested_classes(self):
        for name in 'backup/ReplayIT', 'backup/BackupTest':
            self.java(name, uses='@Nested class Inner {}', works='')
        self.assertEqual(self.selected(), {'verify': 'backup/BackupTest* cli/DocsTest', 'check': 'product/backup', 'modules': 'backup/ReplayIT*'})

    def test_a_helper_selects_the_tests_that_use_it_through_another(self):
        self.java('integration/Bucket', uses='int size;')
        self.assertEqual(self.selected(), {'check': 'tests/integration', 'integration': 'integration/RestoreIT'})

    def test_a_resource_of_tests_selects_the_tests_of_its_module(self):
        self.write('product/backup/src/test/resources/oplog.json', '')
        self.assertEqual(self.selected(), {'verify': 'backup/**/*Test cli/**/*Test', 'modules': 'backup/ReplayIT'})

    def test_an_expected_file_selects_only_the_integration_tests_that_read_such_files(self):
        self.java('integration/Shop', uses='ExpectedFile')
        self.commit()
        self.write('tests/integration/src/test/expected/page.txt', '')
        self.assertEqual(self.selected(), {'integration': 'integration/RestoreIT'})

    def test_the_coverage_of_the_commands_needs_everything(self):
        self.edit(test_file('cli/CoverageIT'), 'works', 'runs')
        self.assertIn('All of .ci/run', self.dry_run())

    def test_an_unlisted_path_runs_everything_and_a_changed_long_test_too(self):
        self.write('product/core/src/main/java/io/setkeeper/core/State.java', 'class State {}')
        everything = self.calls('.ci/run')
        self.assertCountEqual(self.calls('.ci/changed'), everything)
        self.edit(test_file('integration/SlowIT'), 'works', 'runs')
        self.assertCountEqual(self.calls('.ci/changed'), [*everything, 'tools --storage', 'tools --restic', 'play long -Dit.test=io/setkeeper/integration/SlowIT'])

    def test_a_run_has_the_commands_of_the_complete_run_with_lists_of_tests(self):
        self.edit(RULE, '{}', '{ int a; }')
        self.write(BACKUP, 'class Backup {}')
        calls = self.calls('.ci/changed')
        self.assertIn(f'{SHORT} -Pintegration -Dit.test=io/setkeeper/integration/RestoreIT', calls)
        self.assertIn('check cli product/backup product/core', calls)
        self.assertCountEqual([re.sub(r' -D(it\.)?test=.*|(?<=^check ).*', '', it) for it in calls],
                              [it for it in self.calls('.ci/run') if not it.startswith(('micromamba', 'mvn -B package', 'play commands'))])

    def test_a_changed_test_outside_the_complete_run_runs_where_it_can(self):
        self.java('e2e/OtherIT', a='sandbox', b='long cluster', c='long cluster sharding', d='long cluster update')
        self.java('cli/ReleaseIT', 'packages', works='')
        self.assertEqual([it.removesuffix(' -Dit.test=io/setkeeper/e2e/OtherIT') for it in self.calls('.ci/changed') if it.startswith(('e2e', 'play'))],
                         ['e2e --sandbox --tags long | sandbox', 'e2e --tags long & cluster & !sharding & !update',
                          'e2e --tags sharding --releases 8.0,8.3', 'e2e --releases 8.0 --tags update', 'play packages'])

    def test_each_failure_fails_the_run(self):
        self.edit(RULE, '{}', '{ int a; }')
        self.edit(test_file('backup/ReplayIT'), 'works', 'runs')
        for program in 'mvn', 'report', 'tools', 'check', 'setkeeper', 'play', 'e2e':
            with self.subTest(program):
                self.assertEqual(self.execute('.ci/changed', FAILING=program).returncode, 7)

    def test_a_failed_run_waits_for_the_stages_that_it_stops(self):
        self.write('.ci/tools', '#!/bin/sh\ntrap "sleep 1; touch stopped; exit" TERM\necho >started\nwhile :; do sleep 1; done\n')
        self.write('bin/mvn', '#!/bin/sh\ncat started\nexit 7\n')
        os.mkfifo(self.root / 'started')
        self.assertEqual(self.execute('.ci/run').returncode, 7)
        self.assertTrue((self.root / 'stopped').exists())

    def test_a_dry_run_starts_nothing_and_keeps_the_last_times(self):
        times = self.write('target/times.tsv', 'kept')
        self.write('unlisted', '')
        self.dry_run()
        self.assertEqual((self.log.exists(), times.read_text()), (False, 'kept'))

    def test_without_a_change_nothing_runs(self):
        self.assertIn('Nothing differs from main', self.ok('.ci/changed'))
        self.assertFalse(self.log.exists())

    def test_the_usual_time_has_the_fixed_time_of_each_stage_and_the_selected_tests(self):
        self.update_times()
        self.write(BACKUP, 'class Backup {}')
        # The build takes 300 s, the cluster 100, the installation 100, the step 300, and the last stage 60 + 60.
        self.assertIn('Usual time: 15.3 min, 31% of the 50 min of .ci/run\n', self.dry_run())

    def test_the_usual_time_waits_for_the_simulator(self):
        self.update_times()
        self.edit(RULE, '{}', '{ int a; }')
        # The build takes 300 s, a unit test 100, the simulator 1500, and Error Prone 45 for half of the files.
        self.assertIn('Usual time: 32.4 min', self.dry_run())

    def test_a_test_without_a_usual_time_is_named(self):
        self.update_times()
        self.edit(test_file('integration/SlowIT'), 'works', 'runs')
        self.assertIn('plus long or new tests of SlowIT\n', self.dry_run())

    def test_the_times_come_only_from_a_complete_run(self):
        self.assert_refused(['--update-times'], 'let .ci/run finish')
        self.write(BACKUP, 'class Backup {}')
        self.ok('.ci/changed')
        self.assert_refused(['--update-times'], 'let .ci/run finish')
        self.ok('.ci/run')
        self.ok('.ci/changed', '--update-times')

    def test_a_mistake_gets_one_message_with_the_remedy(self):
        self.assert_refused(['--dry'], 'usage:')
        self.assert_refused(['main', 'work'], 'usage:')
        self.assert_refused(['mian'], "no commit 'mian': name")
        self.assert_refused(['main..mian'], "no commit 'mian': name")
        self.git('checkout', '--orphan', 'other')
        self.git('commit', '--message=Other')
        self.assert_refused([], 'git fetch --unshallow')
        shutil.rmtree(self.root / '.git')
        self.assert_refused([], 'use a clone')


if __name__ == '__main__':
    unittest.main()
