import { Suspense, useId } from 'react';
import { logScaleToFill } from '../diagrams/log/log-scale.js';
import { LogScaleContext } from '../diagrams/log/use-log-em.js';
import { LogSheetButton } from '../features/explore/log-questions/log-sheet-button.js';
import { RolePicture } from '../features/panels/roles/lazy.js';
import { StateMachineValuesView } from '../features/panels/values/lazy.js';
import { RunLogs } from '../features/panels/values/run-logs.js';
import { FollowsArrivals, useApp, useAppState, useWords } from '../ui/app-context.js';
import { TabList } from '../ui/tab-list.js';
import { useElementSize } from '../ui/use-element-size.js';
import { useRootFontSizePx } from '../ui/use-root-font-size.js';
import type { Markup } from '../ui/jsx/jsx-runtime.js';
import { logViewOf, showsReplication } from '../store/modes/authored-picture.js';

const VIEWS = ['logs', 'values'] as const;

/** The top of the right column: each server's log, with or without its values. Replication has the logs itself. */
export function LogView() {
  const words = useWords().logView;
  const { raftarium } = useApp();
  const id = useId();
  const view = useAppState(logViewOf);
  const isLesson = useAppState((state) => state.runDescription?.lesson !== undefined);
  const Logs = isLesson ? EnlargedLogs : RunLogs;
  const Diagram = { logs: Logs, values: StateMachineValuesView, roles: RolePicture }[view];
  if (useAppState(showsReplication)) return null;
  return (
    <div className="log-view">
      <TabList
        label={words.title}
        id={id}
        tabs={[...new Set([...VIEWS, view])].map((name) => [name, words.names[name]])}
        selected={view}
        onSelect={(name) => raftarium.showLogView(name)}
      />
      {view === 'logs' && <LogSheetButton />}
      <FollowsArrivals value>
        <Suspense>
          <Diagram />
        </Suspense>
      </FollowsArrivals>
    </div>
  );
}

/** A lesson's logs, which grow with their room. */
function EnlargedLogs(): Markup {
  const [room, { width, height }] = useElementSize<HTMLDivElement>();
  const rem = useRootFontSizePx();
  const servers = useAppState(({ moment }) => moment.world.servers.length);
  const scale = logScaleToFill(width / rem, height / rem, servers);
  return (
    <div className="enlarged-logs" ref={room} style={{ '--scale': scale }}>
      <LogScaleContext value={scale}>
        <RunLogs />
      </LogScaleContext>
    </div>
  );
}
