import { Suspense, useId, type ReactNode } from 'react';
import { hasChallengeGoal } from '../../../teaching/scenarios/scenario-names.js';
import { visiblePanelTab, type AppState, type PanelTab } from '../../store/app-state.js';
import {
  useApp,
  useActiveToolTab,
  useIsRecorded,
  useWords,
  useAppState,
} from '../../ui/app-context.js';
import { TabList } from './tab-list.js';
import { PanelTabContent } from './tab-content.js';

/** Details of the run, in tabs. Without a separate column, the panel replaces the log, which becomes its first tab. */
export function DetailsPanel({ children: log }: { readonly children: ReactNode }) {
  const { raftarium } = useApp();
  const id = useId();
  const words = useWords().tabs;
  const tab = useAppState(visiblePanelTab);
  const names = useAvailableTabs();

  return (
    <>
      <TabList
        label={words.title}
        id={id}
        controls={tab === 'log' ? undefined : `${id}-panel`}
        tabs={names}
        selected={tab}
        onSelect={(name) => raftarium.selectTab(name)}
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
            <PanelTabContent tab={tab} />
          </Suspense>
        </section>
      )}
    </>
  );
}

/** The available tabs, in order. */
function useAvailableTabs(): readonly (readonly [PanelTab, string])[] {
  const words = useWords().tabs;
  const kind = useAppState(({ selection }) => selection?.kind ?? 'node');
  const isRecorded = useIsRecorded();
  const kindOfSubject = useAppState(subjectKind);
  const subject = isRecorded ? 'verdict' : kindOfSubject;
  const toolTab = useActiveToolTab();
  return [
    ['log', words.log],
    ...(subject === null ? [] : [['subject', words[subject]] as const]),
    ...(toolTab === null ? [] : [['tool', words[toolTab]] as const]),
    ['state', words[kind]],
    ['causes', words.causes],
    ['votes', words.votes],
    ['events', words.events],
    ['code', words.code],
  ];
}

function subjectKind({
  subject,
  liveSource,
}: AppState): 'lesson' | 'scenario' | 'challenge' | null {
  if (subject === null || liveSource !== null) return null;
  if (subject.lesson !== undefined) return 'lesson';
  return hasChallengeGoal(subject) ? 'challenge' : 'scenario';
}
