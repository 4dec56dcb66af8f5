import { Suspense, useId } from 'react';
import type { NodeId } from '../../core/raft/node.js';
import { SpaceTimeDiagram } from '../diagrams/space-time/lazy.js';
import { Stage } from '../diagrams/stage/stage.js';
import { SelectionMenuLoader } from '../features/controls/actions/selection-menu-loader.js';
import { loadNodeKnowledge } from '../features/panels/server-knowledge/lazy.js';
import { FollowsArrivals, useApp, useAppState, useWords } from '../ui/app-context.js';
import type { Markup } from '../ui/jsx/jsx-runtime.js';
import { TabList } from '../ui/tab-list.js';
import { mainViewOf } from '../store/modes/authored-picture.js';
import { ReplicationView } from '../diagrams/replication/lazy.js';

const VIEWS = ['cluster', 'replication', 'space-time'] as const;
const Cluster = (): Markup => (
  <FollowsArrivals value>
    <Stage />
  </FollowsArrivals>
);
const DIAGRAMS = { cluster: Cluster, replication: ReplicationView, 'space-time': SpaceTimeDiagram };

/** The main picture of the run: Cluster, Replication or Space-time. */
export function MainView({ hasMenus }: { readonly hasMenus: boolean }) {
  const words = useWords().view;
  const { raftarium } = useApp();
  const id = useId();
  const view = useAppState(mainViewOf);
  const hasSelection = useAppState((state) => state.selection !== null);
  const showKnowledge = (node: NodeId): void =>
    void loadNodeKnowledge().then(({ toggleNodeView }) => toggleNodeView(raftarium, node));
  const menu = hasMenus && hasSelection && <SelectionMenuLoader showKnowledge={showKnowledge} />;
  const Diagram = DIAGRAMS[view];
  return (
    <div className="main-view" data-shows={view}>
      <TabList
        label={words.title}
        id={id}
        tabs={VIEWS.map((name) => [name, words.names[name]])}
        selected={view}
        onSelect={(name) => raftarium.showView(name)}
      />
      <Suspense>
        <Diagram />
      </Suspense>
      {menu}
    </div>
  );
}
