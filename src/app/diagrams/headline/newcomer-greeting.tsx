import { latestWriteStatus } from '../../../teaching/explain/latest-write.js';
import { greetingPhrases } from '../../../i18n/describe/greeting.js';
import { formatPhrases } from '../../../i18n/phrases.js';
import { findLeader } from '../../../core/simulation/world.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { HeadlineText } from './headline-text.js';
import { headlineForMoment } from './headline-content.js';

/** Explains the purpose of Raft and the present state of the cluster to a newcomer. */
export function NewcomerGreeting() {
  const words = useWords();
  const { title, now } = words.greeting;
  const moment = useAppState((state) => state.moment);
  const latestWrite = latestWriteStatus(moment.world);
  const describe = (isBrief?: boolean) =>
    latestWrite === null
      ? headlineForMoment(moment, words).title
      : formatPhrases(now, greetingPhrases(latestWrite, isBrief));
  return (
    <HeadlineText title={title} why={describe()} brief={describe(true)}>
      <CrashLeaderButton />
    </HeadlineText>
  );
}

/** The first thing to try, for pages without a row of actions. */
function CrashLeaderButton() {
  const { crash } = useWords().greeting;
  const { raftarium } = useApp();
  const leader = useAppState((state) => findLeader(state.moment.world)?.id);
  if (leader === undefined) return null;
  return (
    <button
      type="button"
      className="ask to-try"
      onClick={() => raftarium.dispatch({ do: 'kill', node: leader })}
    >
      {crash(leader)}
    </button>
  );
}
