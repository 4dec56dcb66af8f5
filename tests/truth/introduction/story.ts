/* Plays a lesson, such as "Raft in 30 minutes", and reads its steps from the servers' states and messages alone. */
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { World } from '../../../src/core/simulation/world.js';
import { computeStepRanges } from '../../../src/teaching/scenarios/lesson-step-ranges.js';
import type { LessonStep } from '../../../src/teaching/scenarios/lesson-steps.js';
import file from '../../../src/teaching/scenarios/lessons/30-minutes.json' with { type: 'json' };
import { parseScenario } from '../../../src/formats/run-file.js';
import { receivedMessage } from '../received-message.js';

/** What a text can say about one server. */
export function viewOf({ servers }: World, id: string) {
  const { node, status, machine } = servers.find((server) => server.id === id)!;
  const role = node.leadership ? 'leader' : node.candidacy ? 'candidate' : 'follower';
  return {
    id,
    is: `${status === 'up' ? role : 'down'} ${node.currentTerm}`,
    term: node.currentTerm,
    vote: node.votedFor,
    votes: node.candidacy?.granted.length,
    terms: [...node.log].map(({ term }) => term),
    /** The values that its entries write, such as "1 2 3". */
    log: [...node.log].map(({ command }) => command.split(' ').at(-1)).join(' '),
    commit: node.commitIndex,
    value: machine.get('x'),
    deadline: node.electionTimer?.deadline ?? Infinity,
  };
}

export const viewsOf = (world: World) => world.servers.map(({ id }) => viewOf(world, id));

/** A step, with the worlds from its beginning to its end. `run` has all worlds of its run. */
export class Scene {
  readonly step: LessonStep;
  readonly worlds: readonly World[];
  readonly run: readonly World[];

  constructor(step: LessonStep, worlds: readonly World[], run: readonly World[]) {
    this.step = step;
    this.worlds = worlds;
    this.run = run;
  }

  before = (id: string) => viewOf(this.worlds[0]!, id);
  after = (id: string) => viewOf(this.worlds.at(-1)!, id);
  all = () => viewsOf(this.worlds.at(-1)!);
  figure = () => this.step.figure!.map(({ log }) => log as number[]);

  /** The requests that a server received in the step, each with its reply. */
  requestsTo = (id: string) => exchangesIn(this.worlds).filter(({ to }) => to === id);

  /** True if the user who wrote a value heard "done" in the step. */
  heardDone = (value: number) => doneValuesIn(this.worlds).includes(`${value}`);
}

export function exchangesIn(worlds: readonly World[]) {
  return worlds.slice(1).flatMap((after, i) => {
    const before = worlds[i]!;
    const message = receivedMessage(before, after);
    if (message?.leg !== 'request' || message.path === '/request') return [];
    const { from, to, path, id } = message as Exchange;
    const reply = after.exchanges.find((one) => one.id === id)?.reply?.body;
    const [request, body] = [message.request, reply].map((one) => Object(one)) as [Fields, Fields];
    const isAccepted = (body['success'] ?? body['voteGranted']) === true;
    return { from, to, path, request, isAccepted, before, after };
  });
}

type Fields = Readonly<Record<string, unknown>>;

export const answersIn = (worlds: readonly World[]) =>
  worlds
    .slice(1)
    .flatMap(({ event }) => event.facts.filter((fact) => fact.kind === 'client-answered'));

export const doneValuesIn = (worlds: readonly World[]) =>
  answersIn(worlds).flatMap(({ command, answer }) =>
    'index' in answer ? command.split(' ').at(-1)! : [],
  );

export function playLesson(json: unknown) {
  const read = parseScenario(json);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const lesson = read.value.runDescription!.lesson!;
  const scenes = lesson.parts.flatMap((part) => {
    const ranges = computeStepRanges(part);
    const { run } = SavedRunReplayer.of(part.run);
    const moments = [run.at(0, 0)];
    // A question can be about what happens just after the last step of its run.
    while (run.nextAt(0, moments.at(-1)!) < ranges.at(-1)!.at + 40)
      moments.push(run.next(0, moments.at(-1)!));
    const worlds = moments.map(({ world }) => world);
    return ranges.map(
      ({ begins, ends }, i) => new Scene(part.steps[i]!, worlds.slice(begins, ends + 1), worlds),
    );
  });
  return { lesson, scenes };
}

export function playIntroduction() {
  const { lesson, scenes } = playLesson(file);
  const story = scenes.find(({ run }) => run[0]!.servers.length === 3)!.run;
  return { lesson, scenes, story };
}
