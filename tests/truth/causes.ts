import type { CausalStateKind } from '../../src/teaching/explain/causes/cause-searcher.js';
import type { ChainEndReason } from '../../src/teaching/explain/causes/causal-chain.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import type { Exchange } from '../../src/core/simulation/exchange.js';
import type { Claim } from './claims.js';
import { electionTimeoutRange } from './events/leadership.js';
import { configurationIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

/** True if a condition became true at some node in this event. */
const becameTrueAtSomeNode = ({ before, after }: Scene, isNew: (was: Node, is: Node) => boolean) =>
  after.servers.some((server, i) => {
    const was = before.servers[i];
    return was !== undefined && isNew(was, server);
  });

type Node = Scene['after']['servers'][number];

const isCommand = ({ after }: Scene) => after.event.kind === 'command';

/** The connection between two events: its key in the language files, the ms between them, and the ms in the sentence. */
type Cause =
  | Phrase<
      CausalStateKind,
      {
        readonly effect: Scene['after'];
        readonly passed: number;
        /** The time that each server's own clock skipped between the two events. */
        readonly skipped: Readonly<Record<string, number>>;
      }
    >
  | Phrase<Exchange['path'] | 'reply' | 'timer', { readonly passed: number; readonly ms: number }>
  | Phrase<`ends: ${ChainEndReason}`, object>;

const claim = createPhraseClaimer<Cause>();

/**
 * Claims about how an event led to a later one, with the time between them in ms. The scene is that of the cause. Times
 * are computed from the worlds, and precede the page's own text.
 */
export const causeClaims: readonly Claim[] = [
  claim('candidacy', (scene) =>
    becameTrueAtSomeNode(
      scene,
      (was, { node }) => node.candidacy !== null && node.candidacy !== was.node.candidacy,
    ),
  ),
  claim('vote', (scene) => scene.received('/request_vote', 'reply')?.reply.voteGranted === true),
  claim('copy', (scene) =>
    becameTrueAtSomeNode(scene, (was, is) =>
      Object.entries(is.node.leadership?.matchIndex ?? {}).some(
        ([id, match]) => match > (was.node.leadership?.matchIndex[id] ?? 0),
      ),
    ),
  ),
  ...(['entry', 'entry-in-the-way', 'first-try'] as const).map((kind) =>
    claim(kind, (scene) => becameTrueAtSomeNode(scene, (was, is) => is.node.log !== was.node.log)),
  ),
  claim('commit', (scene) =>
    becameTrueAtSomeNode(scene, (was, is) => is.node.commitIndex > was.node.commitIndex),
  ),
  claim('leader', (scene) =>
    becameTrueAtSomeNode(
      scene,
      (was, is) => was.node.leadership === null && is.node.leadership !== null,
    ),
  ),
  claim('next-index', (scene) =>
    becameTrueAtSomeNode(
      scene,
      (was, is) => is.node.leadership?.nextIndex !== was.node.leadership?.nextIndex,
    ),
  ),
  claim('term-in-the-way', (scene) =>
    becameTrueAtSomeNode(scene, (was, is) => is.node.currentTerm > was.node.currentTerm),
  ),
  claim('vote-in-the-way', (scene) =>
    becameTrueAtSomeNode(
      scene,
      (was, is) =>
        is.node.votedFor !== null &&
        (is.node.votedFor !== was.node.votedFor || is.node.currentTerm > was.node.currentTerm),
    ),
  ),
  claim('election-over', (scene) =>
    becameTrueAtSomeNode(
      scene,
      (was, is) =>
        was.node.candidacy !== null &&
        (is.node.candidacy?.term !== was.node.candidacy.term ||
          is.node.currentTerm > was.node.currentTerm),
    ),
  ),
  claim('down', (scene) =>
    becameTrueAtSomeNode(scene, (was, is) => was.status !== 'down' && is.status === 'down'),
  ),
  claim('paused', (scene) =>
    becameTrueAtSomeNode(scene, (was, is) => was.status !== 'paused' && is.status === 'paused'),
  ),
  claim('support', (scene) => scene.received('/pre_vote', 'reply')?.reply.voteGranted === true),
  claim('last-contact', (scene) =>
    becameTrueAtSomeNode(scene, (was, is) => was !== is && is.node.leaderHeardAt === scene.now),
  ),
  claim(
    'contact',
    ({ input, is, actor }) => input?.leg === 'reply' && is(actor).leadership !== null,
  ),
  claim(
    'old-contact',
    // The timeout is the one at the effect, because the server's clock may have changed.
    (scene, { passed, effect, skipped }) =>
      scene.input?.leg === 'reply' &&
      scene.now +
        passed +
        (skipped[scene.actor] ?? 0) -
        scene.input.sentAt +
        (scene.input.skippedMs ?? 0) >=
        electionTimeoutRange({ before: effect }, scene.actor)[1],
  ),
  claim(
    'read',
    (scene) =>
      (
        scene.command('request') ?? scene.received('/request', 'request')?.request
      )?.command.startsWith('GET') === true,
  ),
  claim('transfer', (scene) => scene.command('transfer') !== null),
  claim('catch-up', (scene) => scene.command('reconfigure') !== null),
  claim('snapshot', (scene) =>
    becameTrueAtSomeNode(scene, (was, is) => is.node.log.start > was.node.log.start),
  ),
  claim('session', (scene) =>
    becameTrueAtSomeNode(scene, (was, is) => is.sessions !== was.sessions),
  ),
  claim('configuration', (scene) =>
    becameTrueAtSomeNode(
      scene,
      (was, is) =>
        JSON.stringify(configurationIn(is.node)) !== JSON.stringify(configurationIn(was.node)),
    ),
  ),
  claim('loss', isCommand),
  ...(
    [
      '/request_vote',
      '/append_entries',
      '/pre_vote',
      '/timeout_now',
      '/install_snapshot',
      '/request',
    ] as const
  ).map((request) =>
    claim(
      request,
      (scene, { passed, ms }) =>
        passed === ms &&
        scene.after.exchanges.some(
          ({ id, path }) => id >= scene.before.nextExchangeId && path === request,
        ),
    ),
  ),
  claim(
    'reply',
    (scene, { passed, ms }) =>
      passed === ms && scene.after.exchanges.some(({ reply }) => reply?.sentAt === scene.now),
  ),
  claim('timer', (_, { passed, ms }) => passed === ms),

  claim('ends: outside', isCommand),
  // A caller starts to wait for its reply, which is a timer too.
  claim(
    'ends: timer',
    (scene) =>
      scene.after.nextExchangeId > scene.before.nextExchangeId ||
      becameTrueAtSomeNode(scene, (was, is) => is.node.electionTimer !== was.node.electionTimer),
  ),
  // Statements about the explanation, not the run.
  claim('ends: routine', () => true),
  claim('ends: far', () => true),
];
