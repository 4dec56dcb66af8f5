import { Suspense } from 'react';
import { isAside } from '../../store/detour.js';
import { letterAt, remarkAt } from '../../store/view-actions.js';
import { predictionOf, type State } from '../../store/state.js';
import { AttachedNotice } from '../../features/attached/lazy.js';
import { useIsSeen, useMessages, useSlice, useWatched } from '../../ui/app-context.js';
import { Greeting } from './greeting.js';
import { Happening } from './happening.js';
import { Speaker, type SpeakerName } from './headline-overrides.js';
import { WayHome } from '../../features/presenter/lazy.js';
import { MistakeMark } from './mistake-mark.js';

/**
 * The headline: what is happening now, and why. Anything more urgent replaces it for a while, so nothing ever covers
 * anything else.
 */
export function Sentence() {
  const { label } = useMessages().headline;
  const name = useSlice(speakerAt);

  const isSeen = useIsSeen();
  return (
    <section className={`sentence by-${name}`} aria-label={label}>
      <Suspense fallback={<Happening />}>
        {name === 'greeting' ? (
          <Greeting />
        ) : name === 'run' && !isSeen ? (
          <Happening />
        ) : (
          <Speaker name={name} />
        )}
      </Suspense>
      <Suspense>{useWatched() && <AttachedNotice />}</Suspense>
      <Suspense>{useSlice(isAside) && <WayHome />}</Suspense>
      <Suspense>{useSlice(isChanged) && <MistakeMark />}</Suspense>
    </section>
  );
}

/** True if any node departs from correct Raft. */
const isChanged = ({ moment: { world } }: State) =>
  world.preset === 'memory-only' ||
  Object.keys({ ...world.oddities.mistakes, ...world.edits }).length > 0;

/** The conditions are ordered by urgency. */
function speakerAt(state: State): SpeakerName | 'greeting' {
  const { opening, problems, notes, moment, tool, lens, greets, explained } = state;
  if (opening !== null) return 'opening';
  if (problems.length > 0) return 'problems';
  if (notes !== null) return 'notes';
  if (remarkAt(state) !== null) return 'remark';
  const sign = state.lecture?.signAt(state);
  if (sign === 'end' || sign === 'point') return 'sign';
  if (moment.safety.violations.some(({ event }) => event === moment.world.events)) return 'broken';
  if (tool?.name === 'cut' || tool?.name === 'partition') return 'tool';
  const turn = predictionOf(tool)?.turn;
  if (turn?.said === null && turn.at === moment) return 'question';
  if (lens !== null) return 'sight';
  if (explained?.entry?.events === moment.world.events) return 'entry';
  if (moment.safety.violations.length > 0) return 'broken';
  if (tool?.name === 'members') return 'members';
  if (sign === 'title') return 'sign';
  return greets ? 'greeting' : letterAt(state) === null ? 'run' : 'caption';
}
