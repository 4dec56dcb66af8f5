import type { NodeId } from '../../core/raft/node.js';
import type { RecordedRequest, Step } from './trace.js';

/**
 * Merges the steps of several files on the first file's clock. Two machines' clocks are aligned as if the fastest
 * messages in both directions had taken equally long. If messages went only one way, the fastest took no time. The
 * order within each file stays.
 */
export function joined(files: readonly (readonly Step[])[]): readonly Step[] {
  const [first = []] = files;
  if (files.length <= 1) return first;
  const origins = originsIn(files);
  const ahead = clocksOf(files, origins);
  const onClocks = files.map((steps, file) => {
    let latest = -Infinity;
    return steps.map((step) => {
      latest = Math.max(latest, step.at + (ahead[file] ?? 0));
      return onClock(step, latest, ahead[file] ?? 0);
    });
  });
  return merged(onClocks, (file, i) => origins.get(files[file]?.[i] as Step));
}

/** Merges all files by time. Sent messages come before received ones, even if the times are too coarse. */
function merged(
  files: readonly (readonly Step[])[],
  originOf: (file: number, i: number) => Sighting | undefined,
): readonly Step[] {
  const all: Step[] = [];
  const next = files.map(() => 0);
  const isWaiting = (file: number) => {
    const origin = originOf(file, next[file] ?? 0);
    return origin !== undefined && (next[origin.file] ?? 0) <= origin.i;
  };
  for (;;) {
    const open = [...files.keys()].filter((file) => (next[file] ?? 0) < (files[file]?.length ?? 0));
    const ready = open.filter((file) => !isWaiting(file));
    const [first, ...others] = ready.length > 0 ? ready : open;
    if (first === undefined) return all;
    const timeOf = (file: number) => files[file]?.[next[file] ?? 0]?.at ?? Infinity;
    const file = others.reduce((a, b) => (timeOf(b) < timeOf(a) ? b : a), first);
    const step = files[file]?.[next[file] ?? 0] as Step;
    next[file] = (next[file] ?? 0) + 1;
    const latest = all.at(-1)?.at ?? -Infinity;
    all.push(step.at < latest ? { ...step, at: latest } : step);
  }
}

/** Moves a step to a clock that is ahead by a number of ms. */
export function onClock(step: Step, at: number, ahead: number): Step {
  const { state } = step;
  if (state.deadline === undefined) return { ...step, at };
  return { ...step, at, state: { ...state, deadline: state.deadline + ahead } };
}

/** For each pair of files, the shortest time from sending to arrival, by their two clocks. */
type Delays = readonly (readonly (number | undefined)[])[];

function clocksOf(files: readonly (readonly Step[])[], origins: Origins): readonly number[] {
  const delays = delaysBetween(files, origins);
  const ahead: (number | undefined)[] = files.map((_, file) => (file === 0 ? 0 : undefined));
  const queue = [0];
  for (const file of queue) {
    for (const other of files.keys()) {
      const apart = apartBy(delays[file]?.[other], delays[other]?.[file]);
      if (ahead[other] !== undefined || apart === undefined) continue;
      ahead[other] = (ahead[file] ?? 0) + apart;
      queue.push(other);
    }
  }
  return forward(
    ahead.map((ms) => ms ?? 0),
    delays,
  );
}

/** The correction for a second machine's clock, from the shortest delays in both directions. */
export function apartBy(there: number | undefined, back: number | undefined): number | undefined {
  if (there === undefined) return back;
  return back === undefined ? -there : (back - there) / 2;
}

/** Sets clocks forward until no message arrives before it was sent, as far as possible. */
function forward(clocks: readonly number[], delays: Delays): readonly number[] {
  const ahead = [...clocks];
  for (let round = 0; round < ahead.length; round++) {
    delays.forEach((row, from) =>
      row.forEach((delay, to) => {
        if (delay === undefined) return;
        ahead[to] = Math.max(ahead[to] ?? 0, (ahead[from] ?? 0) - delay);
      }),
    );
  }
  return ahead;
}

/** The position of a step: its file, and its index there. */
interface Sighting {
  readonly file: number;
  readonly i: number;
}

/** For steps that receive a message from another file, the step that sent it. */
type Origins = ReadonlyMap<Step, Sighting>;

/** Messages are matched by content, so only unique ones count. */
function originsIn(files: readonly (readonly Step[])[]): Origins {
  const sent = new Map<string, Sighting | null>();
  const seen = (name: string, sighting: Sighting) =>
    sent.set(name, sent.has(name) ? null : sighting);
  files.forEach((steps, file) => {
    for (const [i, { event, node, peer, request }] of steps.entries()) {
      if (request === null || peer === null) continue;
      if (event === 'send') seen(nameOf('request', node, peer, request), { file, i });
      if (event === 'request') seen(nameOf('reply', peer, node, request), { file, i });
    }
  });
  const origins = new Map<Step, Sighting>();
  files.forEach((steps, file) => {
    for (const step of steps) {
      const { event, node, peer, request } = step;
      if (request === null || peer === null || !(event === 'request' || event === 'reply'))
        continue;
      const [from, to] = event === 'request' ? [peer, node] : [node, peer];
      const origin = sent.get(nameOf(event, from, to, request)) ?? null;
      if (origin !== null && origin.file !== file) origins.set(step, origin);
    }
  });
  return origins;
}

function delaysBetween(files: readonly (readonly Step[])[], origins: Origins): Delays {
  const delays: (number | undefined)[][] = files.map(() => []);
  files.forEach((steps, to) => {
    for (const step of steps) {
      const origin = origins.get(step);
      const sentAt = origin && files[origin.file]?.[origin.i]?.at;
      const row = origin && delays[origin.file];
      if (sentAt === undefined || row === undefined) continue;
      row[to] = Math.min(row[to] ?? Infinity, step.at - sentAt);
    }
  });
  return delays;
}

/** Identifies a message by direction, sender, receiver and content. */
const nameOf = (leg: 'request' | 'reply', from: NodeId, to: NodeId, { body }: RecordedRequest) =>
  `${leg} ${from} ${to} ${JSON.stringify(body)}`;
