// @module-tag slow
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { LocalCluster } from '../../../src/node/http/local-cluster.js';
import { parseNodeArgs } from '../../../src/node/http/cli-options.js';
import { reserveEndpoints, buildCli } from '../../support/real-processes.js';

const text = ['docs/http.md', 'docs/reference/http.md']
  .map((page) => readFileSync(page, 'utf8'))
  .join('\n');

interface Example {
  readonly curl: string;
  /** The notation of the reply: `http` with status and body, or `text`. */
  readonly form: string;
  readonly answer: string;
}

const EXAMPLE = /```sh\n(?<curl>curl .*)\n```\n\n```(?<form>\w+)\n(?<answer>[\s\S]*?)\n```/g;
const examples = [...text.matchAll(EXAMPLE)].map(({ groups }) => groups as unknown as Example);

/** S1 with the options from the document. */
const options = /npm run node -- (?<options>--id S1 --peers .*--allow-faults)/.exec(text)?.groups?.[
  'options'
] as string;

let cluster: LocalCluster;
/** The output of each example. They build on each other, so all run in their order. */
const outputs = new Map<Example, string>();

beforeAll(async () => {
  const extraArgs = options.replace(/--id \S+ --peers \S+ /, '').split(' ');
  cluster = new LocalCluster(await buildCli(), await reserveEndpoints(3), extraArgs);
  await cluster.startNode('S1');
  for (const example of examples) outputs.set(example, await runCurl(example.curl));
});

afterAll(() => cluster.stopAll());

/** Runs a command in a shell, with the ports of this test, and returns its output. */
function runCurl(line: string): Promise<string> {
  const ports = cluster.endpoints.map(({ url }) => new URL(url).port);
  const localLine = line.replaceAll(
    /127\.0\.0\.1:700([123])/g,
    (_, n) => `127.0.0.1:${ports[Number(n) - 1]}`,
  );
  return new Promise((resolve) => {
    const script = `exec ${localLine} -s -w '%{http_code}'`;
    const curl = execFile('sh', ['-c', script], (_, out) => resolve(out));
    // Events never end, and the first one is enough.
    curl.stdout?.on('data', (text: string) => text.includes('\n\n') && curl.kill());
  });
}

/** Parses JSON, and replaces the times, IDs and ports that vary between runs. */
function normalize(json: string): unknown {
  const varies = ['electionDeadline', 'boot', 'seq', 'now', 'at', 'deadline', 'exchange'];
  return JSON.parse(json.replaceAll(/127\.0\.0\.1:\d+/g, ''), (key, value: unknown) =>
    varies.includes(key) ? typeof value : value,
  );
}

/** A reply as written in the document. */
const documented: Readonly<Record<string, (answer: string) => unknown>> = {
  http: (answer) => ({ status: answer.slice(0, 3), body: normalize(answer.slice(4)) }),
  text: firstEvent,
};

/** An actual reply with its status. */
const received: typeof documented = {
  http: (out) => ({ status: out.slice(-3), body: normalize(out.slice(0, -3)) }),
  text: firstEvent,
};

function firstEvent(text: string) {
  const [id, data = ''] = text.split('\n');
  return { id, data: normalize(data.replace(/^data: /, '')) };
}

describe('The docs on HTTP', () => {
  const commands = text.match(/(?<=^npm run node -- ).*$/gm) ?? [];

  it.each(commands)('starts a node with valid arguments: %s', async (line) => {
    expect(await parseNodeArgs(line.split(' '))).not.toBeNull();
  });

  it('has an example for every route', () => {
    const calls = new Set(examples.map(({ curl }) => /:7001(?<path>\/\w+)/.exec(curl)?.[1]));
    expect(calls).toEqual(
      new Set([
        '/request_vote',
        '/append_entries',
        '/pre_vote',
        '/timeout_now',
        '/install_snapshot',
        '/transfer',
        '/compact',
        '/members',
        '/request',
        '/state',
        '/events',
        '/fault',
      ]),
    );
  });

  it.each(examples)('shows the actual response to $curl', (example) => {
    const { form, answer } = example;
    const out = outputs.get(example) ?? '';
    expect(received[form]?.(out)).toEqual(documented[form]?.(answer));
  });
});
