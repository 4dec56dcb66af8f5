import { Suspense, useId } from 'react';
import { LogPanel } from '../diagrams/log/log-panel.js';
import { LogSheetButton } from '../features/explore/log-questions/log-sheet-button.js';
import { StateMachineValuesView } from '../features/panels/values/lazy.js';
import { FollowsArrivals, useApp, useAppState, useWords } from '../ui/app-context.js';
import { TabList } from '../ui/tab-list.js';
import { showsReplication } from '../store/modes/authored-picture.js';

const VIEWS = ['logs', 'values'] as const;

/** The top of the right column: each server's log, or its values. Replication has the logs itself. */
export function LogView() {
  const words = useWords().logView;
  const { raftarium } = useApp();
  const id = useId();
  const view = useAppState((state) => state.logView);
  if (useAppState(showsReplication)) return null;
  return (
    <div className="log-view">
      <TabList
        label={words.title}
        id={id}
        tabs={VIEWS.map((name) => [name, words.names[name]])}
        selected={view}
        onSelect={(name) => raftarium.showLogView(name)}
      />
      <LogSheetButton />
      <FollowsArrivals value>
        <Suspense>{view === 'logs' ? <LogPanel /> : <StateMachineValuesView />}</Suspense>
      </FollowsArrivals>
    </div>
  );
}
