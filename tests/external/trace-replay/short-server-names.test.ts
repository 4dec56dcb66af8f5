import { expect, test } from 'vitest';
import { shortenServerNames } from '../../../src/external/trace-replay/short-server-names.js';
import { parseTraceTexts, formatOwnTrace, simulateWorlds } from '../../support/traces.js';

const text = formatOwnTrace(simulateWorlds({ seed: 2 }, 1000));

test(
  'A long server name is replaced everywhere by S and an unused number',
  { tags: 'slow' },
  () => {
    const long = text.replaceAll('"S1"', '"10.0.0.1:7001"').replaceAll('"S2"', '"db-two"');
    const { trace, names } = shortenServerNames(parseTraceTexts(long));
    expect([...names]).toEqual([
      ['10.0.0.1:7001', 'S1'],
      ['db-two', 'S2'],
    ]);
    expect(trace).toEqual(parseTraceTexts(text));
  },
);

test('Short server names stay unchanged', () => {
  const trace = parseTraceTexts(text);
  expect(shortenServerNames(trace)).toEqual({ trace, names: new Map() });
});

/** The names that the page gives to servers with these names. */
const shortNamesFor = (...all: readonly string[]) => {
  const [a, b, c] = all.map((name) => JSON.stringify(name));
  const named = text.replaceAll('"S1"', a!).replaceAll('"S2"', b!).replaceAll('"S3"', c!);
  return Object.fromEntries(shortenServerNames(parseTraceTexts(named)).names);
};

test('A shortened name keeps its trailing number if the numbers are distinct', () => {
  expect(shortNamesFor('etcd-0', 'etcd-1', 'etcd-2')).toEqual({
    'etcd-0': 'S0',
    'etcd-1': 'S1',
    'etcd-2': 'S2',
  });
  expect(shortNamesFor('eu-west-1', 'us-west-1', 'us-west-2')).toEqual({
    'eu-west-1': 'S1',
    'us-west-1': 'S2',
    'us-west-2': 'S3',
  });
});
