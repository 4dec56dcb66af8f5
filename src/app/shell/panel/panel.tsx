import { Suspense, useId, type ReactNode } from 'react';
import { isTask } from '../../../teaching/scenarios/names.js';
import { tabOf, type State, type Tab } from '../../store/state.js';
import { useApp, useChoosing, useIsSeen, useMessages, useSlice } from '../../ui/app-context.js';
import { Tabs } from './tabs.js';
import { Content } from './content.js';

/** Details of the run, in tabs. Without a separate column, the panel replaces the log, which becomes its first tab. */
export function Panel({ children: log }: { readonly children: ReactNode }) {
  const { raftarium } = useApp();
  const id = useId();
  const words = useMessages().tabs;
  const tab = useSlice(tabOf);
  const names = useTabs();

  return (
    <>
      <Tabs
        label={words.title}
        id={id}
        controls={tab === 'log' ? undefined : `${id}-panel`}
        names={names}
        chosen={tab}
        onChoose={(name) => raftarium.turnTo(name)}
      />
      {log}
      {tab !== 'log' && (
        <section
          // Each tab starts at the top.
          key={tab}
          className="panel"
          role="tabpanel"
          id={`${id}-panel`}
          tabIndex={0}
          aria-labelledby={`${id}-${tab}`}
        >
          <Suspense>
            <Content tab={tab} />
          </Suspense>
        </section>
      )}
    </>
  );
}

/** The available tabs, in order. */
function useTabs(): readonly (readonly [Tab, string])[] {
  const words = useMessages().tabs;
  const kind = useSlice(({ selection }) => selection?.kind ?? 'node');
  const isSeen = useIsSeen();
  const about = useSlice(subjectKind);
  const subject = isSeen ? 'verdict' : about;
  const choosing = useChoosing();
  return [
    ['log', words.log],
    ...(subject === null ? [] : [['subject', words[subject]] as const]),
    ...(choosing === null ? [] : [['tool', words[choosing]] as const]),
    ['state', words[kind]],
    ['causes', words.causes],
    ['votes', words.votes],
    ['events', words.events],
    ['code', words.code],
  ];
}

function subjectKind({ subject, watched }: State): 'lesson' | 'scenario' | 'challenge' | null {
  if (subject === null || watched !== null) return null;
  if (subject.lesson !== undefined) return 'lesson';
  return isTask(subject) ? 'challenge' : 'scenario';
}
