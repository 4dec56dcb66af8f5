import { useEffect, useRef } from 'react';
import type { RaftServer } from '../../../core/server/raft-server.js';
import type { Verdict } from '../../../i18n/describe/verdicts.js';
import { useApp, useAppState, useWords, useWorldIgnoringTimers } from '../../ui/app-context.js';
import { nodeAriaLabel, termHueClass } from '../../ui/formatting.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { useHighlight, useIsPausedForAnimation } from '../../ui/use-highlight.js';
import { useVerdictTexts } from '../log/log-verdicts.js';
import { Track, TRACK_EM, type RowsProps } from './track.js';
import { RecordCells } from './record-cells.js';

/**
 * True for a verdict that nothing else in this view gives. The strip has what one message brought, but cannot show the
 * votes of several servers. A candidate's track already says that its vote is split.
 */
function belongsInTrack(verdict?: Verdict): boolean {
  if (verdict === undefined || verdict.tone === 'violation') return true;
  const { event, phrase, isOneOfSeveral = false } = verdict;
  if (phrase.text === 'split-count' || phrase.text === 'no-winner') return false;
  return event.exchange === null || (isOneOfSeveral && event.exchange.path === '/request_vote');
}

/** The layer over the logs' rows. It makes each name a button, and adds the tracks and the records. */
export function ServerRows(props: RowsProps): Markup {
  const { records, discussed, geometry, usedWidth } = props;
  const world = useWorldIgnoringTimers();
  const highlight = useHighlight();
  const beat = useIsPausedForAnimation() ? highlight?.latest : undefined;
  const verdicts = useVerdictTexts(belongsInTrack);
  const layer = useRef<HTMLDivElement>(null);
  const discussedRow = world.servers.findIndex(({ id }) => id === discussed?.to);
  // Many rows scroll on a low screen. `scrollIntoView` would also scroll the page around an embed.
  useEffect(() => {
    const [list, row] = [layer.current?.parentElement, layer.current?.children[discussedRow]];
    if (!list || !row || list.scrollHeight <= list.clientHeight) return;
    const top = discussedRow * row.clientHeight;
    list.scrollTop = Math.min(
      top,
      Math.max(list.scrollTop, top + 1.5 * row.clientHeight - list.clientHeight),
    );
  }, [discussedRow]);
  const { owner } = records;
  const left = geometry.spans.cells.left + usedWidth + TRACK_EM.gap * geometry.em;
  return (
    <div
      className={`server-rows ${termHueClass(owner?.node.currentTerm ?? 0)}`}
      style={{ '--track-left': `${left}px` }}
      data-owned={owner !== null || undefined}
      ref={layer}
    >
      {world.servers.map((server) => (
        <div
          key={server.id}
          className="server-row"
          data-owner={server.id === owner?.id || undefined}
        >
          {server.id === owner?.id && <i className="owner-band" />}
          <ServerButton server={server} />
          <Track
            {...props}
            {...{ world, server, beat }}
            verdict={verdicts.find(({ node }) => node === server.id)}
          />
          <div className="records" aria-hidden="true">
            <RecordCells server={server} {...records} />
          </div>
        </div>
      ))}
    </div>
  );
}

function ServerButton({ server }: { readonly server: RaftServer }): Markup {
  const { raftarium } = useApp();
  const words = useWords();
  const { id } = server;
  const isSelected = useAppState(
    ({ selection }) => selection?.kind === 'node' && selection.id === id,
  );
  function press(): void {
    if (!raftarium.store.getState().tool?.onNodePress?.(id)) raftarium.select({ kind: 'node', id });
  }
  return (
    <button
      type="button"
      className="server-button"
      data-node={id}
      aria-label={nodeAriaLabel(server, words)}
      aria-pressed={isSelected}
      onClick={press}
    />
  );
}
