import { Suspense, useId } from 'react';
import { LogPanel } from '../diagrams/log/log-panel.js';
import { SpaceTimeDiagram } from '../diagrams/space-time/lazy.js';
import { Stage } from '../diagrams/stage/stage.js';
import { SelectionMenuLoader } from '../features/controls/actions/selection-menu-loader.js';
import { useApp, useAppState, useWords } from '../ui/app-context.js';
import { TabList } from '../ui/tab-list.js';
import { showsLogsBesideValues } from './layout/page-layout.js';

const VIEWS = ['cluster', 'space-time'] as const;

/**
 * The left column's picture of the run: the cluster, or the space-time diagram. When a class looks at Values, the logs
 * take the cluster's place, so that each log stands beside its values.
 */
export function MainView({ hasMenus }: { readonly hasMenus: boolean }) {
  const words = useWords().view;
  const { raftarium } = useApp();
  const id = useId();
  const view = useAppState((state) => state.view);
  const hasSelection = useAppState((state) => state.selection !== null);
  const showsLogs = useAppState(showsLogsBesideValues);
  const menu = hasMenus && hasSelection && <SelectionMenuLoader />;
  if (showsLogs)
    return (
      <div className="main-view">
        <LogPanel />
        {menu}
      </div>
    );
  return (
    <div className="main-view">
      <TabList
        label={words.title}
        id={id}
        tabs={VIEWS.map((name) => [name, words.names[name]])}
        selected={view}
        onSelect={(name) => raftarium.showView(name)}
      />
      <Suspense>{view === 'cluster' ? <Stage /> : <SpaceTimeDiagram />}</Suspense>
      {menu}
    </div>
  );
}
