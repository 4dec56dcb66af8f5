import { Suspense, useId } from 'react';
import { SpaceTimeDiagram } from '../diagrams/space-time/lazy.js';
import { Stage } from '../diagrams/stage/stage.js';
import { SelectionMenuLoader } from '../features/actions/selection-menu-loader.js';
import { useApp, useAppState, useWords } from '../ui/app-context.js';
import { TabList } from '../ui/tab-list.js';

const VIEWS = ['cluster', 'space-time'] as const;

/** The left column's picture of the run: the cluster, or the space-time diagram. */
export function MainView({ hasMenus }: { readonly hasMenus: boolean }) {
  const words = useWords().view;
  const { raftarium } = useApp();
  const id = useId();
  const view = useAppState((state) => state.view);
  const hasSelection = useAppState((state) => state.selection !== null);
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
      {hasMenus && hasSelection && <SelectionMenuLoader />}
    </div>
  );
}
