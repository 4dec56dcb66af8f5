import type { NodeId } from '../../core/raft/node.js';
import type { TraceRpcRequest, TraceStep } from './trace.js';

/**
 * Merges the steps of several files, and converts their times to the first file's clock. Two clocks are aligned by
 * assuming that the fastest message in each direction took equally long. If messages went only one way, the fastest is
 * assumed to have taken no time. Each file's steps keep their order.
 */
export function mergeTraceFiles(files: readonly (readonly TraceStep[])[]): readonly TraceStep[] {
  const [first = []] = files;
  if (files.length <= 1) return first;
  const senders = findSenders(files);
  const offsets = clockOffsets(files, senders);
  const aligned = files.map((steps, file) => withShiftedClocks(steps, () => offsets[file] ?? 0));
  return interleave(aligned, (file, i) => senders.get(files[file]?.[i] as TraceStep));
}

/**
 * Merges the steps of all files by time. The sending of a message always precedes its arrival, even if the timestamps
 * are too coarse to show that.
 */
function interleave(
  files: readonly (readonly TraceStep[])[],
  senderOf: (file: number, i: number) => StepPosition | undefined,
): readonly TraceStep[] {
  const all: TraceStep[] = [];
  const next = files.map(() => 0);
  const isWaiting = (file: number) => {
    const sender = senderOf(file, next[file] ?? 0);
    return sender !== undefined && (next[sender.file] ?? 0) <= sender.i;
  };
  for (;;) {
    const open = [...files.keys()].filter((file) => (next[file] ?? 0) < (files[file]?.length ?? 0));
    const ready = open.filter((file) => !isWaiting(file));
    const [first, ...others] = ready.length > 0 ? ready : open;
    if (first === undefined) return all;
    const timeOf = (file: number) => files[file]?.[next[file] ?? 0]?.at ?? Infinity;
    const file = others.reduce((a, b) => (timeOf(b) < timeOf(a) ? b : a), first);
    const step = files[file]?.[next[file] ?? 0] as TraceStep;
    next[file] = (next[file] ?? 0) + 1;
    const latest = all.at(-1)?.at ?? -Infinity;
    all.push(step.at < latest ? { ...step, at: latest } : step);
  }
}

/** Adds an offset in ms to each step's time and deadline. No step gets an earlier time than the step before it. */
export function withShiftedClocks(
  steps: readonly TraceStep[],
  offsetOf: (step: TraceStep) => number,
): readonly TraceStep[] {
  const shifted: TraceStep[] = [];
  for (const step of steps) {
    const offset = offsetOf(step);
    const at = Math.max(shifted.at(-1)?.at ?? -Infinity, step.at + offset);
    const { state } = step;
    if (state.deadline === undefined) shifted.push({ ...step, at });
    else shifted.push({ ...step, at, state: { ...state, deadline: state.deadline + offset } });
  }
  return shifted;
}

/** For each pair of files, the shortest time from sending to arrival, by their two clocks. */
type Delays = readonly (readonly (number | undefined)[])[];

function clockOffsets(
  files: readonly (readonly TraceStep[])[],
  senders: Senders,
): readonly number[] {
  const delays = delaysBetween(files, senders);
  const offsets: (number | undefined)[] = files.map((_, file) => (file === 0 ? 0 : undefined));
  const queue = [0];
  for (const file of queue) {
    for (const other of files.keys()) {
      const offset = estimateClockOffset(delays[file]?.[other], delays[other]?.[file]);
      if (offsets[other] !== undefined || offset === undefined) continue;
      offsets[other] = (offsets[file] ?? 0) + offset;
      queue.push(other);
    }
  }
  return enforceCausality(
    offsets.map((ms) => ms ?? 0),
    delays,
  );
}

/** The correction for a second machine's clock, from the shortest delays in both directions. */
export function estimateClockOffset(
  there: number | undefined,
  back: number | undefined,
): number | undefined {
  if (there === undefined) return back;
  return back === undefined ? -there : (back - there) / 2;
}

/** Sets clocks forward until no message arrives before it was sent, as far as possible. */
function enforceCausality(clocks: readonly number[], delays: Delays): readonly number[] {
  const offsets = [...clocks];
  for (let pass = 0; pass < offsets.length; pass++) {
    delays.forEach((row, from) =>
      row.forEach((delay, to) => {
        if (delay === undefined) return;
        offsets[to] = Math.max(offsets[to] ?? 0, (offsets[from] ?? 0) - delay);
      }),
    );
  }
  return offsets;
}

/** The position of a step: its file, and its index there. */
interface StepPosition {
  readonly file: number;
  readonly i: number;
}

/** For steps that receive a message from another file, the step that sent it. */
type Senders = ReadonlyMap<TraceStep, StepPosition>;

/**
 * Maps each receiving step to the step that sent its message. Messages are matched by content, so only unique messages
 * are matched.
 */
function findSenders(files: readonly (readonly TraceStep[])[]): Senders {
  const sent = new Map<string, StepPosition | null>();
  const recordSend = (name: string, position: StepPosition) =>
    sent.set(name, sent.has(name) ? null : position);
  files.forEach((steps, file) => {
    for (const [i, { event, node, peer, request }] of steps.entries()) {
      if (request === null || peer === null) continue;
      if (event === 'send') recordSend(messageKey('request', node, peer, request), { file, i });
      if (event === 'request') recordSend(messageKey('reply', peer, node, request), { file, i });
    }
  });
  const senders = new Map<TraceStep, StepPosition>();
  files.forEach((steps, file) => {
    for (const step of steps) {
      const { event, node, peer, request } = step;
      const isArrival = event === 'request' || event === 'reply';
      if (!isArrival || request === null || peer === null) continue;
      const [from, to] = event === 'request' ? [peer, node] : [node, peer];
      const sender = sent.get(messageKey(event, from, to, request)) ?? null;
      if (sender !== null && sender.file !== file) senders.set(step, sender);
    }
  });
  return senders;
}

function delaysBetween(files: readonly (readonly TraceStep[])[], senders: Senders): Delays {
  const delays: (number | undefined)[][] = files.map(() => []);
  files.forEach((steps, to) => {
    for (const step of steps) {
      const sender = senders.get(step);
      const sentAt = sender && files[sender.file]?.[sender.i]?.at;
      const row = sender && delays[sender.file];
      if (sentAt === undefined || row === undefined) continue;
      row[to] = Math.min(row[to] ?? Infinity, step.at - sentAt);
    }
  });
  return delays;
}

/** Identifies a message by direction, sender, receiver and content. */
const messageKey = (
  leg: 'request' | 'reply',
  from: NodeId,
  to: NodeId,
  { body }: TraceRpcRequest,
) => `${leg} ${from} ${to} ${JSON.stringify(body)}`;
