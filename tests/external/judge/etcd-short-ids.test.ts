import { expect, it } from 'vitest';
import { judgeTexts } from '../../support/traces.js';

it.each(['vendor/go.etcd.io/etcd/raft', 'github.com/coreos/etcd/raft', 'go.etcd.io/raft/v3'])(
  'finds two leaders with short IDs in lines from %s',
  (path) => {
    const lines = [1, 2].map(
      (id) =>
        `I260302 10:00:0${id}.123456 142 ${path}/raft.go:712  [n1] ${id} became leader at term 2`,
    );
    expect(judgeTexts(lines.join('\n')).violations).toMatchObject([{ term: 2 }]);
  },
);

it('finds two leaders with short IDs if only the journal names etcd', () => {
  const lines = [1, 2].map((id) => `Mar  2 10:00:00 host etcd[12]: ${id} became leader at term 2`);
  expect(judgeTexts(lines.join('\n')).violations).toMatchObject([{ term: 2 }]);
});
