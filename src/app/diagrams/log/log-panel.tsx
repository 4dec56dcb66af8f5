import { max } from 'd3';
import { Suspense, useCallback, useState } from 'react';
import { mostImportantFact } from '../../../core/history/fact-priority.js';
import { factTrait } from '../../../core/history/fact-traits.js';
import {
  isServerRunning,
  wasNeverReached,
  type RaftServer,
} from '../../../core/server/raft-server.js';
import { findLeader, findServer } from '../../../core/simulation/world.js';
import type { AppState } from '../../store/app-state.js';
import {
  useAppState,
  useUnrecordedFields,
  useWords,
  useWorldIgnoringTimers,
} from '../../ui/app-context.js';
import { visibleCausalChain } from '../../ui/use-causal-chain.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { useNodeView } from '../../ui/use-node-view.js';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';
import { findViolationAt } from '../../ui/find-violation-at.js';
import { NodeViewLogRow } from '../../features/node-knowledge/lazy.js';
import { focusAdjacentCell } from './arrow-key-navigation.js';
import { LogAxis } from './log-axis.js';
import { layOutColumns } from './log-columns.js';
import { CellStateLegend } from './log-legend.js';
import { findLogLandmarks } from './log-landmarks.js';
import { isRepairingFollowerLog } from './is-repairing-follower-log.js';
import { LogRow } from './log-row.js';
import { layOutRows, rowCssVariables } from './row-layout.js';
import { SafetyMenu } from './safety-menu.js';

/** One row for each server, on one axis of indexes. */
export function LogPanel() {
  const words = useWords().log;
  const world = useWorldIgnoringTimers();
  const { servers } = world;
  const em = useRootFontSizePx();
  const [list, { height }] = useElementSize<HTMLDivElement>();
  const [track, { width }] = useElementSize<HTMLDivElement>();
  const mentioned = useAppState(mentionedIndexes, (a, b) => a.join() === b.join());
  const outline = findLogLandmarks(servers, mentioned);
  const [opened, onOpenFold] = useOpenedFold(outline.length);
  const columns = layOutColumns(outline, width, em, opened);
  const rows = layOutRows(height, em, servers.length);

  const violation = useAppState(({ moment }) => findViolationAt(moment, true));
  const unrecorded = useUnrecordedFields();
  const nodeView = useNodeView();
  const selectedId = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : '',
  );
  // A lesson's text can refer to the marks at any time.
  const isLesson = useAppState((state) => state.subject?.lesson !== undefined);
  const leader = findLeader(world);
  const selected = findServer(world, nodeView?.knowledge.node ?? selectedId);

  function markingLeaderOf(server: RaftServer): RaftServer | null {
    if (selected?.node.leadership) return selected === server ? null : selected;
    if (nodeView !== null || leader === null || leader === server) return null;
    return isLesson || isRepairingFollowerLog(leader, server) ? leader : null;
  }

  // Without a leader, the longest log may be the wrong one, so only committed entries count.
  const fullLength = leader?.node.log.length ?? max(servers, ({ node }) => node.commitIndex) ?? 0;
  function entriesBehind(server: RaftServer): number {
    if (wasNeverReached(server)) return 0;
    const behind = fullLength - server.node.log.length;
    // Every running follower is one entry behind after each request.
    return nodeView === null && behind > (isServerRunning(server) ? 1 : 0) ? behind : 0;
  }

  return (
    // Arrow keys lead from one pressable element to the next.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <section
      className={`log marks-${rows.marks}`}
      aria-label={words.title}
      style={{ ...rowCssVariables(rows), '--digits': `${outline.length}`.length }}
      onKeyDown={focusAdjacentCell}
    >
      <LogAxis columns={columns} trackRef={track} />
      <div className="log-rows" ref={list} tabIndex={0} role="group" aria-label={words.title}>
        <ul>
          <Suspense>
            {servers.map((server) => {
              const known = nodeView?.knowledge.others.find(({ id }) => id === server.id);
              const { isTall } = rows;
              const props = {
                server,
                leader: markingLeaderOf(server),
                columns,
                isTall,
                onOpenFold,
              };
              return nodeView === null || known === undefined ? (
                <LogRow
                  key={server.id}
                  {...props}
                  behind={entriesBehind(server)}
                  violation={violation}
                />
              ) : (
                <NodeViewLogRow key={server.id} {...props} known={known} view={nodeView} />
              );
            })}
          </Suspense>
        </ul>
      </div>
      <div className="log-key">
        {outline.length === 0 ? (
          <p className="empty">{unrecorded.has('log') ? words.contentsUnknown : words.empty}</p>
        ) : (
          <CellStateLegend tabIndex={-1} />
        )}
        {!unrecorded.has('promises') && <SafetyMenu />}
      </div>
    </section>
  );
}

/** The first index of the fold that the user opened. It closes when the logs grow, so new entries have room. */
function useOpenedFold(length: number): readonly [number | null, (index: number) => void] {
  const [opened, setOpened] = useState({ index: 0, length: -1 });
  const open = useCallback((index: number) => setOpened({ index, length }), [length]);
  return [opened.length === length ? opened.index : null, open];
}

/** The indexes that the headline, a highlighted cause or a violation points at. Of a range, these are its ends. */
function mentionedIndexes(state: AppState): readonly number[] {
  const { moment } = state;
  const facts = [
    mostImportantFact(moment.world.event.facts) ?? [],
    visibleCausalChain(state)?.steps.flatMap((step) => step.facts) ?? [],
  ].flat();
  const ranges = facts.flatMap((fact) => factTrait(fact, 'entries') ?? []);
  return [
    ...ranges.flatMap(({ from, to }) => [from, to]),
    ...[findViolationAt(moment, true)?.index ?? []].flat(),
  ];
}
