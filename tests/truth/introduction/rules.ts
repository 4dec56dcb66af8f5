/* The general statements of the lesson, each with a check against every event of its cluster of three. */
import { pairs } from 'd3';
import type { World } from '../../../src/core/simulation/world.js';
import { answersIn, exchangesIn, viewOf, viewsOf } from './story.js';

type Story = readonly World[];
type View = ReturnType<typeof viewOf>;

/** True if a check holds for at least one item, and for all of them. */
const always = <T>(items: readonly T[], holds: (item: T) => boolean): boolean =>
  items.length > 0 && items.every(holds);

/** Each server before and after each event. */
const changesOf = (story: Story): readonly (readonly [View, View, World])[] =>
  pairs(story).flatMap(([before, after]) =>
    viewsOf(after).map((is) => [viewOf(before, is.id), is, after] as const),
  );

const requestsOn = (story: Story, path: string) =>
  exchangesIn(story).filter((one) => one.path === path);
const isLeader = ({ is }: View): boolean => is.startsWith('leader');
const startsWith = (view: View, other: View, length: number): boolean =>
  String(view.log.split(' ').slice(0, length)) === String(other.log.split(' ').slice(0, length)) &&
  String(view.terms.slice(0, length)) === String(other.terms.slice(0, length));

/** §5.4.1, for logs that are given by their terms. */
export const isOlder = (log: readonly number[], other: readonly number[]): boolean =>
  log.at(-1) === other.at(-1) ? log.length < other.length : (log.at(-1) ?? 0) < (other.at(-1) ?? 0);

const count = (group: number): number => group.toString(2).replaceAll('0', '').length;

/** Lists the majorities of a cluster, each with one bit for every server in it. */
export function majoritiesOf(size: number): readonly number[] {
  return Array.from({ length: 2 ** size }, (_, group) => group).filter((g) => count(g) > size / 2);
}

const commitsOf = (story: Story) =>
  changesOf(story).filter(([was, is]) => isLeader(is) && is.commit > was.commit);

export const RULES: readonly (readonly [(story: Story) => boolean, ...RegExp[]])[] = [
  [
    (story) =>
      always(requestsOn(story, '/append_entries'), ({ from, request }) =>
        story.some((world) => viewOf(world, from).is === `leader ${Number(request['term'])}`),
      ) && story.every((world) => viewsOf(world).length === 3),
    /cluster has three servers|leader,? takes every write|flow only from the leader/,
    /Followers never talk|follower sees only its own log|It has to hear it|can’t see that/,
  ],
  [
    (story) =>
      always(commitsOf(story), ([, is, world]) => {
        const holders = viewsOf(world).filter((view) => startsWith(view, is, is.commit));
        return holders.length >= 2 && is.terms[is.commit - 1] === is.term;
      }) &&
      pairs(story).every(([before, after]) =>
        answersIn([before, after]).every(
          ({ node, answer }) => !('index' in answer) || viewOf(after, node).commit >= answer.index,
        ),
      ),
    /committed only their own new entries/,
    /says “done” once more than half|called a majority|own copy counts|Two of three are a majority/,
    /not wait for every server|majority means more|still count towards|needs a majority/,
    /can’t tell which servers|must not go on alone|one follower are already a majority/,
    /new entry is committed once|Storing is no promise|Only “done” is|new entry, a majority is enough/,
    /need not be on every server/,
  ],
  [
    (story) =>
      always(commitsOf(story), ([, is, world]) =>
        story
          .slice(world.events)
          .flatMap(viewsOf)
          .every(
            (view) => !isLeader(view) || view.term < is.term || startsWith(view, is, is.commit),
          ),
      ),
    /it can never be lost|new leader has all committed|No write that was “done”/,
    /keeps copies in agreement|not survive by luck/,
  ],
  [
    () => [3, 5].every((n) => majoritiesOf(n).every((a) => majoritiesOf(n).every((b) => a & b))),
    /[Tt]wo majorities (always )?share|two separate majorities|all of Raft rests on it/,
  ],
  [
    (story) =>
      always(
        changesOf(story).filter(([was, is]) => was.is.startsWith('down') && was.is !== is.is),
        ([was, is]) =>
          is.is === `follower ${was.term}` && is.log === was.log && is.vote === was.vote,
      ),
    /crash does not erase|restarts as a follower|its vote and its data on disk|vote is on disk/,
  ],
  [
    (story) =>
      always(
        requestsOn(story, '/append_entries').filter(({ isAccepted }) => isAccepted),
        ({ to, after }) => viewOf(after, to).deadline >= after.time + 150,
      ),
    /arc around each follower|called a heartbeat|heartbeat refills/,
  ],
  [
    (story) =>
      always(
        changesOf(story).filter(([was, is]) => is.is.startsWith('cand') && was.is !== is.is),
        ([was, is, { time }]) =>
          is.vote === is.id && is.term === was.term + 1 && (time === was.deadline || is.term === 1),
      ),
    /follower whose timer runs out|It becomes a candidate|Elections are numbered/,
    /Random timers start|try again when their timers|Raft does not rank/,
  ],
  [
    (story) => {
      const { electionTimeout, latency } = story[0]!.settings;
      const lengths = changesOf(story).flatMap(([was, is, { time }]) =>
        was.deadline === is.deadline ? [] : is.deadline - time,
      );
      return new Set(lengths).size > 20 && electionTimeout[0] > 5 * latency[1];
    },
    /One timer usually runs out|much longer than a message/,
  ],
  [
    (story) =>
      changesOf(story).every(
        ([was, is]) => was.term < is.term || (was.vote ?? is.vote) === is.vote,
      ),
    /one vote per term|You have a new vote/,
  ],
  [
    (story) =>
      always(
        changesOf(story).filter(([was, is]) => isLeader(is) && !isLeader(was)),
        ([, is, world]) =>
          viewsOf(world).filter(({ vote, term }) => vote === is.id && term === is.term).length >=
            2 && story.flatMap(viewsOf).every((view) => view.id === is.id || view.is !== is.is),
      ),
    /votes from a majority becomes|never has more than one leader|one leader per term/,
    /would need two votes|its one vote would not be a majority/,
  ],
  [
    (story) =>
      always(exchangesIn(story), ({ to, request, isAccepted, before, after }) => {
        const [was, is, term] = [viewOf(before, to), viewOf(after, to), Number(request['term'])];
        if (term < was.term) return !isAccepted && is.term === was.term;
        return term === was.term || is.is === `follower ${term}`;
      }),
    /carries its sender’s term|hears of a higher term|any higher term|only until a message tells/,
    /never goes back to an earlier term|rejects every request from an earlier/,
  ],
  [
    (story) =>
      always(requestsOn(story, '/request_vote'), ({ from, to, request, isAccepted, before }) => {
        const voter = viewOf(before, to);
        const isFree = voter.term < Number(request['term']) || (voter.vote ?? from) === from;
        return isAccepted === (isFree && !isOlder(viewOf(before, from).terms, voter.terms));
      }),
    /[Vv]oters? refuses? |refuses logs that are behind|Length counts only|need not wait/,
    /last terms come first|your vote depends on the logs|good log is not enough|votes like any other/,
  ],
  [
    (story) =>
      always(
        changesOf(story).filter(([was, is]) => isLeader(was) && was.log !== is.log),
        ([was, is]) => startsWith(is, was, was.terms.length) && is.terms.at(-1) === is.term,
      ),
    /position is its index|means that the leader of term 1|continues the same log|leader appends it/,
    /term in which it is created|a leader keeps its own entries/,
  ],
  [
    (story) =>
      story
        .flatMap(viewsOf)
        .every(
          ({ is, log, commit, value }) =>
            is.startsWith('down') || value === log.split(' ')[commit - 1],
        ) && requestsOn(story, '/append_entries').every(({ request }) => 'leaderCommit' in request),
    /applies an entry|says how far the log is committed|applies the same entries/,
  ],
  [
    (story) =>
      always(requestsOn(story, '/append_entries'), ({ from, to, request, isAccepted, ...at }) => {
        const [was, is, leader] = [
          viewOf(at.before, to),
          viewOf(at.after, to),
          viewOf(at.after, from),
        ];
        const index = Number(request['prevLogIndex']);
        const end = index + (request['entries'] as unknown[]).length;
        const matches = (was.terms[index - 1] ?? 0) === request['prevLogTerm'];
        if (Number(request['term']) < was.term || !matches)
          return !isAccepted && is.log === was.log;
        return isAccepted && startsWith(was, leader, index) && startsWith(is, leader, end);
      }),
    /sends each follower its missing writes|overwrites entries that differ|includes a check|must (both )?match/,
    /One match proves|both hold the same write|only after entry 4|keeps (what matches|the entries that match)/,
    /Entries that match the leader’s stay|first conflicting entry|stops at the first match/,
  ],
];
