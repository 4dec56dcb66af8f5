import { atWork } from '../../../teaching/explain/latest-write.js';
import { greetingSayings } from '../../../i18n/describe/greeting.js';
import { inWordsAll } from '../../../i18n/texts.js';
import { leaderOf } from '../../../core/simulation/world.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { Said } from './headline-text.js';
import { sayingOf } from './paused-headline.js';

/** Explains the purpose of Raft and the present state of the cluster to a newcomer. */
export function Greeting() {
  const words = useMessages();
  const { title, now } = words.greeting;
  const moment = useSlice((state) => state.moment);
  const work = atWork(moment.world);
  const say = (isBrief?: boolean) =>
    work === null ? sayingOf(moment, words).title : inWordsAll(now, greetingSayings(work, isBrief));
  return (
    <Said title={title} why={say()} brief={say(true)}>
      <CrashLeader />
    </Said>
  );
}

/** The first thing to try, for pages without a row of actions. */
function CrashLeader() {
  const { crash } = useMessages().greeting;
  const { raftarium } = useApp();
  const leader = useSlice((state) => leaderOf(state.moment.world)?.id);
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
