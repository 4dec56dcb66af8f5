import { readFileSync } from 'node:fs';
import type { RaftariumRun } from '../../src/api/element/element.js';
import { createWorld, type WorldOptions } from '../../src/api/simulation.js';
import { RUN_FILE_DEFAULTS } from '../../src/core/history/run-validators.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { encodeRunLink } from '../../src/formats/run-link.js';
import { parseCall, parseTranscripts } from '../compat/transcript.js';
import { IS_SOAK } from '../support/sample-size.js';
import { expect, test } from './support/fixtures.js';

/* `tests/compat` shows that the package plays each transcript as recorded. The element must answer each call alike. */

test.use({ contextOptions: { reducedMotion: 'no-preference' } });

type Call = ReturnType<typeof parseCall>;

function answersOfPackage(options: object, calls: readonly Call[]): object {
  let world = createWorld(options as WorldOptions);
  const answers = calls.map(({ name, fields }) => {
    world =
      name === 'advance'
        ? world.advance(Number(fields['ms']))
        : world.dispatch({ do: name, ...fields });
    return { events: world.events, leader: world.leader };
  });
  const servers = world.servers.map(({ currentTerm, commitIndex, data }) => ({
    node: { currentTerm, commitIndex },
    machine: data,
  }));
  return { answers, servers };
}

/** Runs in the page. */
async function answersOfElement([link, calls]: readonly [string, readonly Call[]]) {
  const run: RaftariumRun = document.createElement('raftarium-run');
  run.setAttribute('run', link);
  document.body.replaceChildren(run);
  const answers = [];
  for (const { name, fields } of calls) {
    const { events, leader } = await (name === 'advance'
      ? run.advance(Number(fields['ms']))
      : run.dispatch({ do: name, ...fields }));
    answers.push({ events, leader });
  }
  const frame = run.shadowRoot!.querySelector('iframe')!.contentWindow as unknown as {
    raftarium: { world: () => { servers: unknown } };
  };
  return { answers, servers: frame.raftarium.world().servers };
}

/** The element passes all commands and edits on in the same way, so a sample of each is enough outside a soak. */
const STRIDE_BY_FILE = { commands: IS_SOAK ? 1 : 4, 'editable-lines': IS_SOAK ? 1 : 20 };

/** The page animates a user's delivery and pauses at a user's crash, but must do neither for a program. */
const ALWAYS_PLAYED = ['deliver', 'kill'];

for (const [file, stride] of Object.entries(STRIDE_BY_FILE)) {
  test(`With normal motion, the element answers the transcripts of ${file} as the package does`, async ({
    page,
  }) => {
    test.setTimeout(600_000);
    await page.route('**/course.html', (route) =>
      route.fulfill({ contentType: 'text/html', body: '<script src="/element.js"></script>' }),
    );
    await page.goto('/course.html');
    const text = readFileSync(`tests/compat/transcripts/${file}.txt`, 'utf8');
    const transcripts = parseTranscripts(text).filter(
      ({ subject }, i) => i % stride === 0 || ALWAYS_PLAYED.includes(subject),
    );
    for (const { subject, program } of transcripts) {
      const [start, ...calls] = program.map(parseCall);
      const link = await encodeRunLink({
        run: { origin: start!.fields as unknown as Origin, branches: [RUN_FILE_DEFAULTS.branch] },
        view: RUN_FILE_DEFAULTS.view,
      });
      const actual = await page.evaluate(answersOfElement, [`#run=${link}`, calls] as const);
      expect.soft(actual, subject).toMatchObject({ ...answersOfPackage(start!.fields, calls) });
    }
  });
}
