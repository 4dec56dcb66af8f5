/* The statements of the lesson about one step, each with a check against that step's part of the run. */
import { isOlder, majoritiesOf } from './rules.js';
import { answersIn, doneValuesIn, exchangesIn, viewOf, type Scene } from './story.js';

const roles = (scene: Scene): string => String(scene.all().map(({ is }) => is));
const logs = (scene: Scene): string => String(scene.all().map(({ log }) => log));
const isCutOff = ({ worlds }: Scene, id: string): boolean =>
  worlds.at(-1)!.cuts.filter((cut) => cut.includes(id)).length ===
  2 * (worlds[0]!.servers.length - 1);
const replies = (scene: Scene, id: string): string =>
  String(scene.requestsTo(id).map(({ from, isAccepted }) => `${from} ${isAccepted}`));

const failedWrites = ({ worlds }: Scene): string =>
  String(answersIn(worlds).flatMap(({ command, answer }) => ('index' in answer ? [] : command)));

/** The servers that would vote for the one at a position of a figure, as in "1345". */
const votersFor = (figure: readonly number[][], candidate: number): string =>
  figure.flatMap((log, i) => (isOlder(figure[candidate - 1]!, log) ? [] : i + 1)).join('');

/** The servers of a figure that have S1's entry at an index. */
const holdersOf = (figure: readonly number[][], index: number): string =>
  figure.flatMap((log, i) => (log[index - 1] === figure[0]![index - 1] ? i + 1 : [])).join('');

export const FACTS: readonly (readonly [(scene: Scene) => boolean, ...RegExp[]])[] = [
  [
    (s) =>
      s.before('S1').value === '1' &&
      roles(s) === 'down 1' &&
      answersIn(s.worlds).filter(
        ({ command, answer }) => command === 'GET x' && !('index' in answer),
      ).length === 1,
    /keeps your data|But servers crash|gets no answer|One server is not enough/,
  ],
  [
    (s) =>
      logs(s) === '1,1' &&
      isCutOff(s, 'S1') &&
      roles(s) === 'leader 1,leader 2' &&
      replies(s, 'S2') === '',
    /passes every write|can fail, too|S1 may still be running|hears? nothing|looks just like a crash/,
    /carries on alone/,
  ],
  [
    (s) => String(doneValuesIn(s.worlds)) === '2,3' && logs(s) === '1 3,1 2',
    /user writes x = [23] to S|hears about (that|the other’s) write|without asking|copies disagree/,
  ],
  [
    (s) =>
      s.before('S1').is === 'leader 1' &&
      s.before('S2').log === '0' &&
      logs(s) === '0 1,0 1,0 1' &&
      s.heardDone(1),
    /is the leader|like x = 0|have stored x = 1|has told the user|such a user a client/,
  ],
  [
    (s) =>
      roles(s) === 'leader 1,follower 1,down 1' && logs(s) === '0 1 2,0 1 2,0 1' && s.heardDone(2),
    /Next, S3 crashes|S1 and S2 have x = 2|works although/,
  ],
  [
    (s) =>
      roles(s) === 'leader 1,down 1,down 1' && logs(s) === '0 1 2 3,0 1 2,0 1' && !s.heardDone(3),
    /S2 crashes as well|S1 is still waiting/,
  ],
  [
    (s) => s.before('S2').log === '0 1 2' && logs(s) === '0 1 2 3,0 1 2 3,0 1' && s.heardDone(3),
    /has kept the write|keeps sending it|majority again/,
  ],
  [
    (s) => s.before('S3').log === '0 1' && s.all().every(({ value }) => value === '3'),
    /missed two writes|S3 has caught up|All three servers have x = 3|called replication/,
  ],
  [(s) => roles(s) === 'down 1,follower 1,follower 1', /No more heartbeats/],
  [
    (s) =>
      s.before('S2').deadline + 50 < s.before('S3').deadline &&
      roles(s) === 'down 1,candidate 2,follower 1' &&
      s.after('S2').votes === 1,
    /arc was|S2 votes for itself|count its votes/,
  ],
  [
    (s) =>
      s.before('S3').vote === 'S1' &&
      replies(s, 'S3') === 'S2 true' &&
      s.after('S3').term === 2 &&
      s.after('S2').votes === 1,
    /voted for S1 in term 1|asks in term 2|was for term 1|first to ask|has moved to term 2/,
  ],
  [
    (s) =>
      s.after('S2').is === 'leader 2' && s.after('S2').value === '3' && s.after('S3').vote === 'S2',
    /S2 leads term 2|have used theirs/,
  ],
  [
    (s) =>
      s.before('S1').is === 'down 1' &&
      s.after('S1').is === 'follower 2' &&
      replies(s, 'S1') === 'S2 true',
    /nothing about term 2|told S1 about term 2/,
  ],
  [
    (s) =>
      Math.abs(s.before('S1').deadline - s.before('S3').deadline) < 10 &&
      roles(s) === 'candidate 3,down 2,candidate 3' &&
      `${replies(s, 'S1')} ${replies(s, 'S3')}` === 'S3 false S1 false',
    /Next, S2 crashes|By bad luck|arrives too late|already voted for itself|one vote on itself/,
    /has refused the other|called a split vote/,
  ],
  [(s) => roles(s) === 'follower 4,down 2,leader 4', /won term 4/],
  [
    (s) =>
      s.before('S2').is === 'down 2' &&
      roles(s) === 'follower 4,follower 4,leader 4' &&
      s.after('S2').value === '3',
    /S2 is still down|has moved to term 4|changed twice/,
  ],
  [
    (s) =>
      logs(s) === '0 1 2 3,0 1 2 3,0 1 2 3 8' &&
      String(s.after('S3').terms) === '1,1,1,1,4' &&
      s.after('S3').commit === 4,
    /kept all four writes|S3 has added x = 8|does not know yet/,
  ],
  [
    (s) =>
      s.before('S1').log + s.before('S2').log === '0 1 2 30 1 2 3' &&
      s.after('S3').commit === 5 &&
      s.heardDone(8) &&
      s.worlds
        .at(-1)!
        .exchanges.some(({ phase, path }) => phase === 'reply' && path !== '/request'),
    /could still be lost|knows of two copies|turns solid/,
  ],
  [
    (s) =>
      String(['S1', 'S2', 'S3'].map((id) => s.before(id).value)) === '3,3,8' &&
      s.before('S1').log.endsWith('8') &&
      s.all().every(({ value }) => value === '8'),
    /Only S3’s value is 8|next heartbeat told them/,
  ],
  [
    (s) =>
      isCutOff(s, 'S3') &&
      s.after('S3').is === 'leader 4' &&
      s.after('S3').log.endsWith('8 20 30') &&
      answersIn(s.worlds).length === 0,
    /its links fail|[Tt]wo users|no reply comes|Nothing tells S3|It still thinks|stay dashed/,
    /called a partition/,
  ],
  [
    (s) =>
      isCutOff(s, 'S3') && replies(s, 'S3') === '' && roles(s) === 'leader 5,follower 5,leader 4',
    /no longer get|can elect a leader|No message reaches S3|S1 leads term 5|S3 still thinks/,
  ],
  [
    (s) =>
      s.heardDone(99) &&
      s.after('S1').commit === 6 &&
      s.after('S3').commit === 5 &&
      logs(s) === '0 1 2 3 8 99,0 1 2 3 8 99,0 1 2 3 8 20 30',
    /S3 is alone|can’t reach a majority|committed at index 6|different entry there/,
  ],
  [
    (s) =>
      replies(s, 'S2') === 'S3 false' &&
      roles(s) === 'down 5,follower 5,follower 5' &&
      !isCutOff(s, 'S3') &&
      s.after('S1').log === s.before('S1').log &&
      s.after('S1').commit === 0,
    /links are repaired|I lead term 4|Follow me|has stepped down|made it forget/,
  ],
  [
    (s) =>
      logs(s) === '0 1 2 3 8 99,0 1 2 3 8 99,0 1 2 3 8 20 30' &&
      roles(s) === 'down 5,follower 5,candidate 6',
    /has the longest log|lacks x = 99|would overwrite|must not win|asking for votes in term 6/,
  ],
  [
    (s) =>
      replies(s, 'S2') === 'S3 false' &&
      s.after('S2').terms.at(-1) === 5 &&
      s.after('S3').terms.at(-1) === 4 &&
      s.after('S3').votes === 1,
    /Your log ends in t5|refused its vote|only its own vote/,
  ],
  [(s) => s.before('S2').term === 5 && s.before('S2').vote === 'S1', /That was in term 5/],
  [
    (s) =>
      s.before('S3').is === 'candidate 6' &&
      replies(s, 'S3') === 'S2 true' &&
      s.after('S2').is === 'leader 7' &&
      s.after('S2').log === '0 1 2 3 8 99',
    /in term 7|t5 is later|That was in term 6|shorter log has won|S2 leads term 7/,
  ],
  [
    (s) =>
      ['S1', 'S2'].every(
        (id) => s.after(id).log.endsWith('99') && isOlder(s.after('S3').terms, s.after(id).terms),
      ) &&
      String(s.all().map(({ vote }) => vote)) === 'S1,S2,S2' &&
      s.after('S1').terms.at(-1) === 5 &&
      s.run.some((world) => viewOf(world, 'S1').is === 'leader 5') &&
      majoritiesOf(3).every((group) => group & 0b011),
    /stored it: S1 and S2|from itself and S3|S1 has x = 99 as well|includes S1 or S2/,
  ],
  [
    (s) => {
      const [{ request, isAccepted }] = s.requestsTo('S3') as [ReturnType<Scene['requestsTo']>[0]];
      const isCheck = request['prevLogIndex'] === 6 && request['prevLogTerm'] === 5;
      return isCheck && !isAccepted && s.after('S3').terms[5] === 4;
    },
    /Is your entry 6 from term 5|S3 rejects the message/,
  ],
  [
    (s) => {
      const later = exchangesIn(s.run.slice(s.worlds.at(-1)!.events)).find(
        ({ to }) => to === 'S3',
      )!;
      return (
        later.request['prevLogIndex'] === 5 &&
        later.request['prevLogTerm'] === 4 &&
        later.isAccepted
      );
    },
    /one entry earlier|from term 4 in both/,
  ],
  [
    (s) =>
      s.before('S3').log.endsWith('8 20 30') &&
      s.after('S3').log === s.after('S2').log &&
      String(
        answersIn(s.run)
          .filter(({ answer }) => !('index' in answer))
          .map(({ node, command }) => node + command),
      ) === 'S3SET x = 20,S3SET x = 30',
    /also sends its entry 6|It deletes its conflicting|Neither user heard/,
    /has replaced both|now matches/,
  ],
  [(s) => failedWrites(s) === 'SET x = 20', /user of x = 20 hears/],
  [
    (s) =>
      !failedWrites(s).includes('30') &&
      s.run
        .find((world) => viewOf(world, 'S3').commit === 7)!
        .event.facts.some((fact) => 'command' in fact && fact.command === 'SET x = 30'),
    /user of x = 30 must wait/,
  ],
  [(s) => failedWrites(s) === 'SET x = 30', /user of x = 30 now hears/],
  [
    (s) =>
      s.before('S1').is === 'down 5' &&
      s.before('S1').log === s.after('S2').log &&
      s.after('S1').is === 'follower 7' &&
      s.after('S1').commit === 6,
    /Only S1 is still down|all six entries|needs no repair|told it about term 7/,
  ],
  [
    (s) =>
      s.run.filter(({ event }) => event.kind === 'command' && event.command.do === 'kill')
        .length === 5 &&
      s.all().every(({ log, commit }) => commit === 7 && log === doneValuesIn(s.run).join(' ')),
    /After five crashes/,
  ],
  [
    (s) =>
      s.all().length === 5 && majoritiesOf(5).includes(0b111) && !majoritiesOf(5).includes(0b11),
    /about five servers|three of five are left|other three are a majority|Two of five are not/,
  ],
  [
    (s) =>
      roles(s).startsWith('candidate 1,candidate 1,follower 1') &&
      logs(s) === ',,,,' &&
      s.after('S3').vote === 'S1' &&
      s.run.some((world) => viewOf(world, 'S3').is === 'down 1') &&
      exchangesIn(s.run).some(({ from, to, isAccepted }) => from + to === 'S2S3' && !isAccepted),
    /candidates in term 1|crashed, and restarted|logs are empty|has used its vote/,
  ],
  [
    (s) => votersFor(s.figure(), 3) === '2345' && s.figure()[4]!.length > s.figure()[2]!.length,
    /starts an election in term 3|same term as S3’s|ends in an earlier term|same as S3’s|S1’s log is longer/,
  ],
  [
    (s) =>
      String([1, 2, 3, 4, 5].map((id) => votersFor(s.figure(), id))) === '12345,2345,2345,45,5',
    /not need S1’s vote|from each other|only S5 would vote|can get three votes|only its own and S5’s|would all refuse/,
  ],
  [
    (s) =>
      holdersOf(s.figure(), 3) === '123' &&
      holdersOf(s.figure(), 4) === '12' &&
      votersFor(s.figure(), 3) === '345' &&
      [4, 5].every((id) => votersFor(s.figure(), id).length < 3) &&
      s.figure()[0]![2] === 7,
    /S1 leads term 7|Entry 3 is safe|own term, and three of five have it|only on S1 and S2|Only S1 and S2 have it|a different one/,
  ],
  [
    (s) => holdersOf(s.figure(), 3).includes('2') && !holdersOf(s.figure(), 4).includes('2'),
    /repairs S2’s log|match up to entry 3|rest is replaced|Entry 4 conflicts/,
  ],
];
