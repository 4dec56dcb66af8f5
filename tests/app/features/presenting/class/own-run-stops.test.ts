import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { stopHeadlineOf } from '../../../../../src/app/diagrams/headline/stop-headline.js';
import {
  openClassFromHash,
  resumeClassFromHash,
} from '../../../../../src/app/features/presenting/class/open-class.js';
import { activeStops, currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import {
  openRunDocument,
  openRunDocumentWithProgress,
  toRunDocument,
} from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { isInFlight } from '../../../../../src/core/simulation/exchange.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';
import { decodeRunLink, encodeRunLink } from '../../../../../src/formats/run-link.js';
import { loadedWords, loadLanguage } from '../../../../../src/i18n/languages.js';
import { fakeHistory } from '../../../../support/fake-history.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { firstUnlessSoak } from '../../../../support/sample-size.js';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** A live lecture, whose last demonstration is a partition in which x = 12 is lost. */
const LECTURE =
  'bVJLasUwDLxK0HoolmT5s-jyQfftLuQEfS2l9EGPXzmxnSwKCbFnrJmJ5DWBtQQ1rLbh83G_Y10lW_UPvRPYFFxCgbMrPRxQdjDJAfiJwiglQNr2w3mUeVJQIx_MNyEmWAig19vb8rs8L0ZdIVUkzeC-NaR0FDX_4I9Au4ZGqAeYGokGUaH5Ip5ppGD_AQk85dntuEhFHCfQ0_f17vXT1nHiFj2-HCVfTsXQmpC9SbZtPUKrnf6F_kPrQCsjhXQSHAZjBervyfDOvBCkts5H7hnEZyZBomdoSds4Wp9GGqmlDc4uSkJzFi4Vk144PV28zrJsu9J-E8St5Ck37A8';

const newPage = (origin = DEFAULT_RUN_ORIGIN) =>
  createRaftarium(origin, returningVisitorPreferences);

const shareLink = async (page: Raftarium): Promise<string> =>
  (await encodeRunLink(toRunDocument(page)))!;

/** A lecturer who improvises with five servers. */
class Lecturer {
  readonly page: Raftarium;
  #start = 0;

  constructor(seed: number) {
    this.page = newPage({ seed, nodes: 5 });
  }

  get leader(): string {
    return findLeader(this.page.playhead().moment.world)!.id;
  }

  get followers(): readonly string[] {
    return SERVERS.filter((id) => id !== this.leader);
  }

  wait(ms: number): void {
    const until = this.page.playhead().time + ms;
    while (this.page.run().nextAt(0, this.page.playhead().moment) <= until) this.page.stepEvent();
    this.page.seekBy(until - this.page.playhead().time);
  }

  act(command: Parameters<Raftarium['dispatch']>[0], waitMs: number): void {
    this.page.dispatch(command);
    this.wait(waitMs);
  }

  write(command: string, to = 'leader', waitMs = 120): void {
    this.act({ do: 'request', to, command }, waitMs);
  }

  /** Elects a leader and commits a write. The link will open after that. */
  prepare(): void {
    this.wait(800);
    this.write('SET x = 1');
    this.#start = this.page.playhead().time;
    this.wait(30);
  }

  link(): Promise<string> {
    this.page.seekBy(this.#start - this.page.playhead().time);
    return shareLink(this.page);
  }
}

const DEMONSTRATIONS: Readonly<Record<string, (lecturer: Lecturer) => void>> = {
  election: (lecturer) => lecturer.wait(800),
  crash(lecturer) {
    lecturer.prepare();
    lecturer.act({ do: 'kill', node: lecturer.leader }, 900);
  },
  split(lecturer) {
    lecturer.prepare();
    const { leader, followers } = lecturer;
    lecturer.act({ do: 'kill', node: leader }, 20);
    for (const node of followers) lecturer.act({ do: 'time-out', node }, 0);
    lecturer.wait(900);
  },
  majority(lecturer) {
    lecturer.prepare();
    const down = lecturer.followers.slice(0, 3);
    for (const node of down) lecturer.act({ do: 'kill', node }, 15);
    lecturer.write('SET x = 2', 'leader', 400);
    lecturer.act({ do: 'restart', node: down[0]! }, 600);
  },
  repair(lecturer) {
    lecturer.prepare();
    const { leader, followers } = lecturer;
    lecturer.act({ do: 'partition', groups: [[leader], followers] }, 10);
    for (const value of [2, 3]) lecturer.write(`SET x = ${value}`, leader, 10);
    lecturer.act({ do: 'kill', node: leader }, 0);
    lecturer.act({ do: 'heal-all' }, 900);
    lecturer.write('SET x = 4');
    lecturer.act({ do: 'restart', node: leader }, 700);
  },
  stale(lecturer) {
    lecturer.prepare();
    const { leader, followers } = lecturer;
    const node = followers[0]!;
    lecturer.act({ do: 'kill', node }, 60);
    for (const value of [2, 3]) lecturer.write(`SET x = ${value}`);
    lecturer.act({ do: 'kill', node: leader }, 25);
    lecturer.act({ do: 'restart', node }, 5);
    lecturer.act({ do: 'time-out', node }, 1000);
  },
  partition(lecturer) {
    lecturer.prepare();
    const { leader, followers } = lecturer;
    const groups = [[leader, followers[0]!], followers.slice(1)];
    lecturer.act({ do: 'partition', groups }, 900);
    lecturer.write('SET x = 2', leader, 300);
    lecturer.write('SET x = 3', lecturer.leader, 300);
    lecturer.act({ do: 'heal-all' }, 900);
  },
};

/** What the stops must explain, for the demonstrations that are about more than a win. */
const REASONS: Readonly<Record<string, RegExp>> = {
  majority: /No majority is left.*stores x = 2.*cannot reach a majority.*commits entry 2/,
  repair: /That is a majority.*are lost: a later leader/,
  partition: /cannot reach a majority.*can commit new writes.*x = 2 is lost/,
};

async function linkOf(demonstrate: (lecturer: Lecturer) => void, seed: number): Promise<string> {
  const lecturer = new Lecturer(seed);
  demonstrate(lecturer);
  return lecturer.link();
}

async function openClass(...links: readonly string[]): Promise<Raftarium> {
  const page = newPage();
  await openClassFromHash(page, `#class=${links.map((link) => `run/Mine/${link}`).join()}`);
  return page;
}

function headlineOf({ store }: Raftarium): string {
  const { title, why = '' } = stopHeadlineOf(store.getState(), loadedWords('en'))!;
  return `${title} | ${why}`;
}

/** Presses PageDown and watches until playback pauses, up to the item's last stop. Returns the stops' headlines. */
function clickThrough(page: Raftarium): readonly string[] {
  const headlines: string[] = [];
  expect(currentStop(page.store.getState())?.place).toBe('start');
  while (currentStop(page.store.getState())?.place !== 'end') {
    page.stepByStop(1);
    for (let now = 0; page.store.getState().playing; now += 250) page.tick(250, now);
    expect(currentStop(page.store.getState())?.number).toBe(headlines.length + 1);
    expect(headlineOf(page).split('|')[0]).not.toBe(headlines.at(-1)?.split('|')[0]);
    headlines.push(headlineOf(page));
  }
  return headlines;
}

describe('The lecturer’s own run in a class', { tags: 'slow' }, () => {
  beforeEach(async () => {
    await loadLanguage('en');
    vi.stubGlobal('document', { querySelector: () => null });
    const location = new URL('https://raftarium.example/');
    vi.stubGlobal('window', { history: fakeHistory(location), location });
  });
  afterEach(() => void vi.unstubAllGlobals());

  it.each(firstUnlessSoak([4100, 5200]))(
    'gives seven demonstrations with their reasons, from seed %i',
    async (seed) => {
      const entries = Object.entries(DEMONSTRATIONS);
      const links = await Promise.all(entries.map(([, one], i) => linkOf(one, seed + i)));
      const page = await openClass(...links);
      for (const [i, [name]] of entries.entries()) {
        await vi.waitFor(() => expect(page.store.getState().activeClass?.at).toBe(i), {
          interval: 5,
        });
        const headlines = clickThrough(page);
        expect(headlines.at(-1)?.split('|')[0]).not.toContain('?');
        const text = headlines.join().replaceAll(/\s/g, ' ');
        expect(text).toMatch(REASONS[name] ?? /That is a majority/);
        expect(text.split('can commit new writes').length).toBeLessThanOrEqual(2);
        page.stepByStop(1);
      }
      const state = page.store.getState();
      expect(state.activeClass?.slideAt(state)).toBe('end');
    },
  );

  it('tells that a write is lost, and goes back through the same stops', async () => {
    const [author, decoded] = [newPage(), await decodeRunLink(LECTURE)];
    if (decoded.ok) openRunDocument(author, decoded.value);
    author.seekBy(16_797 - author.playhead().time);
    const page = await openClass(await shareLink(author));
    const headlines = clickThrough(page);
    expect(headlines.join().replaceAll(/\s/g, ' ')).toMatch(
      /x = 12.*cannot reach a majority.*x = 12 is lost/,
    );
    for (const headline of headlines.toReversed()) {
      expect(headlineOf(page)).toBe(headline);
      page.stepByStop(-1);
    }
    expect(currentStop(page.store.getState())?.place).toBe('start');
  });

  it('is shared without its stops, and has them again after a reload on a detour', async () => {
    const link = await linkOf(DEMONSTRATIONS['stale']!, 7);
    const page = await openClass(link);
    expect(await shareLink(page)).toBe(link);
    const stops = activeStops(page.store.getState());
    page.goToStop(stops[2]!);
    page.dispatch({ do: 'request', to: 'leader', command: 'SET y = 1' });
    const reloaded = newPage();
    reloaded.setPresenting(true);
    await openRunDocumentWithProgress(reloaded, toRunDocument(page), undefined, false);
    await resumeClassFromHash(reloaded, `#class=run/Mine/${link}`);
    reloaded.goToBranch(0);
    expect(activeStops(reloaded.store.getState())).toEqual(stops);
  });

  it('opens a stored position at the nearest stop', async () => {
    const link = await linkOf(DEMONSTRATIONS['crash']!, 7);
    const page = await openClass(link);
    const stop = activeStops(page.store.getState()).at(-1)!;
    page.goToStop(stop);
    page.seekBy(-3);
    const reloaded = newPage();
    await openRunDocumentWithProgress(reloaded, toRunDocument(page), undefined, false);
    await resumeClassFromHash(reloaded, `#class=run/Mine/${link}`);
    expect(currentStop(reloaded.store.getState())).toEqual(stop);
  });

  it('stops inside one millisecond if it was made by hand', async () => {
    const { page: author } = new Lecturer(3);
    const next = () => author.playhead().moment.world.exchanges.find(isInFlight);
    const deliverAll = (): void => {
      for (let one = next(); one !== undefined; one = next())
        author.dispatch({ do: 'deliver', exchange: one.id });
    };
    author.dispatch({ do: 'time-out', node: 'S1' });
    deliverAll();
    author.dispatch({ do: 'request', to: 'S1', command: 'SET x = 1' });
    deliverAll();
    author.seekEvent(0);
    const page = await openClass(await shareLink(author));
    expect(clickThrough(page).length).toBeGreaterThanOrEqual(3);
    expect(activeStops(page.store.getState())[3]?.at).toBe(0);
  });

  it('has a limited number of stops if it is very long', async () => {
    const link = await linkOf((lecturer) => {
      lecturer.prepare();
      for (let i = 0; i < 32; i++) {
        const node = lecturer.leader;
        lecturer.act({ do: 'kill', node }, 900);
        lecturer.act({ do: 'restart', node }, 100);
      }
    }, 11);
    const stops = activeStops((await openClass(link)).store.getState());
    expect(stops.length).toBe(91);
    expect(stops.at(-1)?.at).toBeGreaterThan(32_000);
  });
});
