import { useEffect, useMemo, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Moment } from '../../../../core/history/moment.js';
import type { Run } from '../../../../core/history/run.js';
import {
  findUnansweredSession,
  nextClientSequence,
} from '../../../../core/history/tracked-client-requests.js';
import { formatKvCommand, type KvCommand } from '../../../../core/kv/command.js';
import type { NodeId } from '../../../../core/raft/node.js';
import {
  chooseReadMode,
  READ_MODES,
  supportsReadMode,
} from '../../../../core/server/read-modes.js';
import { CURRENT_LEADER_ALIAS } from '../../../../core/simulation/command.js';
import {
  findAllLeaders,
  findLeader,
  findServer,
  rulesOf,
  type World,
} from '../../../../core/simulation/world.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import { awaitedLessonAction } from '../../../store/modes/lesson-view.js';
import type { AppState } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { useRequestInput, type ReadMode } from './request-input.js';
import { suggestCommand } from './suggested-command.js';
import { parseTypedRequest } from './typed-request.js';

/** How long an error is shown. It must disappear, because it covers part of the page. */
const ERROR_DISPLAY_MS = 8000;

/** The user's next request. */
export interface ClientRequestDraft {
  readonly text: string;
  readonly setText: (text: string) => void;
  /** The server that gets the request, or the alias for the current leader. */
  readonly to: NodeId;
  /** The values of `to` that the user can choose from. It is empty if the page offers no choice. */
  readonly recipients: readonly NodeId[];
  readonly setTo: (to: NodeId) => void;
  /** The command that is sent if nothing is typed. */
  readonly suggestion: string;
  /** The request in short, for a button. Empty if it is malformed. */
  readonly label: string;
  /**
   * The read modes to choose from. It is empty unless the request is a read that the cluster can answer in several
   * ways.
   */
  readonly readModes: readonly ReadMode[];
  readonly readMode: ReadMode;
  readonly setReadMode: (mode: ReadMode) => void;
  /** The reason why nobody can take a request now, or null. */
  readonly obstacle: string | null;
  /** The reason why the last attempt failed, for as long as it applies. */
  readonly error: string | null;
  /** Returns whether the request was sent. */
  readonly send: () => boolean;
}

/** Without a `server`, the request goes to the server that the user has chosen, or else to the leader. */
export function useClientRequestDraft(server?: NodeId): ClientRequestDraft {
  const { client: words, actions } = useWords();
  const { raftarium } = useApp();
  const rules = useAppState(({ moment }) => rulesOf(moment.world));
  const [input, setInput] = useRequestInput();
  const { text, lastSent } = input;
  const recipients = useAppState(recipientsOf, shallow);
  const defaultRecipient = useAppState(({ moment }) => defaultRecipientOf(moment.world));
  const to = server ?? recipients.find((id) => id === input.to) ?? defaultRecipient;
  // Count the failures, so that each one restarts the error's timer.
  const [failures, setFailures] = useState(0);
  const hasFailed = failures > 0;
  const obstacle = useAppState(({ moment: { world } }) => {
    if (to === CURRENT_LEADER_ALIAS)
      return findLeader(world) === null ? actions.reasons.noLeader : null;
    return findServer(world, to)?.status === 'down' ? words.down(to) : null;
  });
  const suggestion = useSuggestion(lastSent);
  const request = text.trim() === '' ? suggestion : text;
  const parsed = parseTypedRequest(request);
  const problem = parsed.ok ? obstacle : words.errors[parsed.error];
  if (hasFailed && problem === null) setFailures(0);
  const isRead = parsed.ok ? parsed.command.do === 'GET' : /^\s*GET\b/i.test(request);
  const readModes =
    isRead && rules.readsByIndex()
      ? READ_MODES.filter((mode) => supportsReadMode(mode, rules))
      : [];
  const read = readModes.find((mode) => mode === input.readMode);
  useEffect(() => {
    if (failures === 0) return undefined;
    const timer = setTimeout(() => setFailures(0), ERROR_DISPLAY_MS);
    return () => clearTimeout(timer);
  }, [failures]);

  function send(): boolean {
    setFailures(problem === null ? 0 : failures + 1);
    if (!parsed.ok || problem !== null) return false;
    // Send the canonical form, as in a log.
    const command = formatKvCommand(parsed.command);
    const { moment } = raftarium.playhead();
    // If the user repeats an unanswered command, reuse its session and sequence number, so that the request counts as a
    // retry.
    const session =
      !isRead &&
      rules.hasSessions() &&
      (findUnansweredSession(moment, command) ?? nextClientSequence(moment));
    raftarium.dispatch({ do: 'request', to, command, ...(read && { read }), ...session });
    setInput({ ...input, text: '', lastSent: command });
    return true;
  }

  return {
    text,
    setText(typed) {
      setInput({ ...input, text: typed });
      setFailures(0);
    },
    to,
    recipients,
    setTo: (id) => setInput({ ...input, to: id }),
    suggestion,
    label: parsed.ok ? labelOf(parsed.command) : '',
    readModes,
    readMode: chooseReadMode('GET x', read, rules),
    setReadMode: (readMode) => setInput({ ...input, readMode }),
    obstacle,
    error: hasFailed ? problem : null,
    send,
  };
}

/** Returns the alias for the leader. If several servers lead, the alias is ambiguous, so it names the newest leader. */
function defaultRecipientOf(world: World): NodeId {
  const newest = findAllLeaders(world).length > 1 ? findLeader(world) : null;
  return newest?.id ?? CURRENT_LEADER_ALIAS;
}

/** A lecturer can choose any server. Other users choose only if there are several leaders. */
function recipientsOf({ presenting, moment: { world } }: AppState): readonly NodeId[] {
  const leaders = findAllLeaders(world);
  const ids = (presenting ? world.servers : leaders).map(({ id }) => id);
  if (leaders.length > 1) return ids;
  return presenting ? [CURRENT_LEADER_ALIAS, ...ids] : [];
}

/** Returns the button's label, which shows how the typed text was understood. */
function labelOf(command: KvCommand): string {
  return command.do === 'ADD'
    ? shortCommand(formatKvCommand(command))
    : formatKvCommand(command).replace(/^SET /, '');
}

/** Returns the request that a lesson waits for, or else a new write. */
function useSuggestion(lastSent: string | undefined): string {
  const { raftarium } = useApp();
  const awaited = useAppState((state) => {
    const command = awaitedLessonAction(state)?.command;
    return command?.do === 'request' ? command.command : null;
  });
  const source = useAppState(useMemo(() => createSourceSelector(raftarium), [raftarium]));
  // The search reads the whole run, so it must not be in a selector, which runs for every command of a program.
  const write = useMemo(
    () => suggestCommand(source.run, source.moment, lastSent),
    [source, lastSent],
  );
  return awaited ?? write;
}

interface SuggestionSource {
  readonly run: Run;
  readonly moment: Moment;
}

/** Creates a selector whose result changes only when the run may have a new command. */
function createSourceSelector(raftarium: Raftarium): (state: AppState) => SuggestionSource {
  let cached: (SuggestionSource & { readonly inputs: readonly unknown[] }) | undefined;
  return ({ moment, branch }: AppState): SuggestionSource => {
    const {
      world,
      record: { calls },
      isObserved,
    } = moment;
    const run = raftarium.run();
    // Only real servers get entries without a known request, and automatic requests cannot change the suggestion.
    const logs =
      isObserved && world.stream === null ? world.servers.map(({ node }) => node.log) : [];
    const requests = world.stream === null ? calls.count : null;
    const inputs = [run, run.revision, branch.actions.length, rulesOf(world), requests, ...logs];
    if (cached === undefined || !shallow(cached.inputs, inputs)) cached = { inputs, run, moment };
    return cached;
  };
}
