import type { Flaw } from '../../teaching/explain/proof-gap.js';
import type { Step } from '../../teaching/explain/steps.js';
import type { Entry } from '../../core/raft/node.js';
import type { Property } from '../../core/safety/safety.js';
import type { Fact } from '../../core/simulation/facts.js';
import { sayingsOf } from '../facts.js';
import { shortCommand } from '../short.js';
import { say, type Saying, type SayingsOf } from '../texts.js';
import { lost } from './processes.js';

type Of<Kind extends Step['kind']> = Extract<Step, { kind: Kind }>;

const named = ({ command, term }: Entry) => `${shortCommand(command)} t${term}`;

/** A step that led to a violation. */
const steps = {
  mistake: (s: Of<'mistake'>) => {
    const values = { ...s, mistake: say(s.mistake) };
    return s.node === null
      ? [say('all-get-bug', values)]
      : [say('gets-bug', { ...values, node: s.node })];
  },
  vote: (s: Of<'vote'>) => [say(s.before === null ? 'votes' : 'votes-again', s)],
  leader: (s: Of<'leader'>) => [say(s.votes === s.voters ? 'wins' : 'counts-too-many', s)],
  end: (s: Of<'end'>) =>
    s.loses.length === 0 ? [say('crashes', s)] : [say('crashes', s), lost(s.loses)],
  restart: (s: Of<'restart'>) => [
    say(s.snapshot > 0 ? 'restarts-with-snapshot' : 'restarts', {
      ...s,
      votedFor: s.votedFor ?? 'null',
    }),
  ],
  snapshot: (s: Of<'snapshot'>) => [say('compacts', s)],
  answer: ({ result, ...s }: Of<'answer'>) => [
    result === null ? say('answers-nothing', s) : say('answers', { ...s, result }),
  ],
  entry: ({ instead, ...s }: Of<'entry'>) => {
    const values = { ...s, named: named(s.entry) };
    return instead === null
      ? [say('stores', values)]
      : [say('replaces', { ...values, instead, old: named(instead) })];
  },
  loss: (s: Of<'loss'>) => [say('deletes', { ...s, named: named(s.entry) })],
  commit: (s: Of<'commit'>) => [say('commits', { ...s, named: named(s.entry) })],
  apply: ({ entry, ...s }: Of<'apply'>) =>
    entry === null
      ? [say('applies-nothing', s)]
      : [say('applies', { ...s, entry, named: named(entry) })],
};

/** The paper's argument for each property, and where it fails here. `fixed` is the number of nodes, unless the members can change. */
const argument = (property: Property, flaw: Flaw, fixed: number | null) => {
  const size = fixed ?? 0;
  switch (property) {
    case 'election-safety':
      return [
        say(fixed === null ? 'majorities-overlap' : 'majorities-share', { size }),
        ...inElection(flaw),
      ];
    case 'leader-completeness':
      return [say('voters-have-it', { size }), ...inLog(flaw)];
    case 'log-matching':
      return [say('previous-matches')];
    case 'state-machine-safety':
      return [say(flaw.kind === 'other-state' ? 'state-follows' : 'applies-confirmed')];
    case 'fresh-reads':
      return [say('reads-are-confirmed'), ...inRead(flaw)];
    case 'exactly-once':
      return [say('sessions-are-state')];
    case 'leader-append-only':
      return [say('accepts-from-none')];
  }
};

type FlawSaying<F> = F extends Flaw ? Saying<F['kind'], F> : never;

const wrongHere = <F extends Flaw>(flaw: F) => say(flaw.kind, flaw) as unknown as FlawSaying<F>;

const inElection = (flaw: Flaw) => {
  switch (flaw.kind) {
    case 'voted-twice':
    case 'counted-late':
    case 'too-few-voters':
    case 'miscounted':
    case 'other-voters':
      return [wrongHere(flaw)];
    default:
      return [];
  }
};

const inLog = (flaw: Flaw) => {
  switch (flaw.kind) {
    case 'too-few-copies':
    case 'old-term':
    case 'lost':
    case 'voted-behind':
    case 'miscounted':
    case 'other-voters':
      return [wrongHere(flaw)];
    default:
      return [];
  }
};

const inRead = (flaw: Flaw) =>
  flaw.kind === 'by-lease' || flaw.kind === 'unconfirmed' || flaw.kind === 'read-early'
    ? [say(flaw.kind, flaw)]
    : [];

export type StepSaying = SayingsOf<typeof steps>;
export type ArgumentSaying = SayingsOf<{ argument: typeof argument }>;

/** A step that carries its fact is described by that fact's headline, so it needs the headline texts. */
export const isDescribedByFact = (step: Step): step is Step & { readonly fact: Fact } =>
  'fact' in step && step.fact !== undefined;

export const stepSayings = (step: Step): readonly Saying[] =>
  isDescribedByFact(step)
    ? sayingsOf(step.fact).slice(0, 1)
    : (steps[step.kind as keyof typeof steps] as (step: Step) => readonly Saying[])(step);
export const argumentSayings: (
  property: Property,
  flaw: Flaw,
  fixed: number | null,
) => readonly ArgumentSaying[] = argument;
