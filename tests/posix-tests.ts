/**
 * The files that are left out on Windows, because they or their imports use a POSIX shell, process groups or
 * signals. `tests/posix-tests.test.ts` fails if a file is missing here.
 */
export const POSIX_TESTS: readonly string[] = [
  'tests/app/features/panels/inspect/curl-command.test.ts',
  'tests/build-pictures.test.ts',
  'tests/node/check/agree-on-language.test.ts',
  'tests/node/check/busy-machine.test.ts',
  'tests/node/check/commands.test.ts',
  'tests/node/check/fair-verdicts.test.ts',
  'tests/node/check/hints.test.ts',
  'tests/node/check/mutants/mutants.test.ts',
  'tests/node/check/program-under-test.test.ts',
  'tests/node/check/restart.test.ts',
  'tests/node/check/student-mistakes.test.ts',
  'tests/node/check/web-pages.test.ts',
  'tests/node/cli/check-command.test.ts',
  'tests/node/cli/node-commands.test.ts',
  'tests/node/cli/page-option.test.ts',
  'tests/node/cli/working-folder.test.ts',
  'tests/node/etcd/cluster.test.ts',
  'tests/node/http/docs.test.ts',
  'tests/node/http/mixed-cluster.test.ts',
  'tests/node/processes/user-program.test.ts',
  'tests/node/watch/watched-cluster.test.ts',
  'tests/npm-start.test.ts',
];
