/** The files that `npm test` leaves to `npm run test:slow`. */
export const SLOW_TESTS = [
  // Real processes, servers and builds
  'tests/{bench,build-pictures,npm-start}.test.ts',
  'tests/compat/{command-json,http-node}.test.ts',
  'tests/external/judge/{cli,go-recorder,recorders}.test.ts',
  'tests/node/cli/{build-program,check-command,node-commands,page-option,working-folder}.test.ts',
  'tests/node/etcd/cluster.test.ts',
  'tests/node/http/{capabilities,cluster,cluster-id,docs,members,mixed-cluster,snapshots}.test.ts',
  'tests/node/watch/watched-cluster.test.ts',
  'tests/teaching/scenarios/scenario-command.test.ts',
  // Long searches, and every scenario frame by frame
  'tests/app/diagrams/reading-time.test.ts',
  'tests/app/diagrams/stage/labels/label-placement.test.ts',
  'tests/app/store/playback/between-stops.test.ts',
  'tests/truth/improvised-headlines.test.ts',
  'tests/node/check/{agree-on-language,check-node,commands,hints,student-mistakes}.test.ts',
  'tests/node/check/mutants/mutants.test.ts',
  'tests/teaching/log-questions/exercises/rules-of-thumb.test.ts',
  'tests/teaching/model-check/verdicts.test.ts',
  'tests/truth/play-on/play-on.test.ts',
];
