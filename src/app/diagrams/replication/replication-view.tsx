import { PanelRight } from 'lucide-react';
import { memo, useLayoutEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { shallow } from 'zustand/vanilla/shallow';
import type { FollowedMessage } from '../../../teaching/replication/followed-message.js';
import { repairTrailOf } from '../../../teaching/replication/repair-trail.js';
import { showsTermsAlone } from '../../store/modes/authored-picture.js';
import { panelVisibilityOf } from '../../store/modes/story-layout.js';
import {
  FollowsArrivals,
  useApp,
  useAppState,
  useIsRecorded,
  useShowsRealServers,
  useUnrecordedFields,
  useWords,
  useWorldIgnoringTimers,
} from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { ToggleSwitch } from '../../ui/toggle-switch.js';
import { useElementSize } from '../../ui/use-element-size.js';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';
import { LogScaleContext } from '../log/use-log-em.js';
import { LogPanel, type LogPanelLayers } from '../log/log-panel.js';
import { CaptionEntries } from '../log/log-verdicts.js';
import { StageScreenReaderLists } from '../stage/screen-reader-lists.js';
import { LatestClient } from './latest-client.js';
import { MessageStrip } from './message-strip.js';
import { RecordsHeading, useRecordDescriptions, type ShownRecords } from './record-cells.js';
import { findRecordOwner, RECORD_NAMES, recordsDisplayOf, visibleRecordNames } from './records.js';
import { ServerRows } from './server-rows.js';
import { stripRequestOf } from './strip-content.js';
import { createStripMessageFinder } from './strip-message.js';
import { TrailLane } from './trail-lane.js';
import { GROWN_WIDTH_EM, layOutView, viewCssVariables } from './view-layout.js';
import { useReplicationWords } from './words.js';
import './replication-view.css';
import './server-rows.css';
import './track-messages.css';
import './message-strip.css';

/** The logs at full width, with the message under discussion and the leader's records. */
export function ReplicationView({ isPicture = false }: { readonly isPicture?: boolean }): Markup {
  // A clip counts as playing. Its logs must not jump between frames, so it keeps the strip's room.
  const isStill = useAppState(({ playing }) => isPicture && !playing);
  const { names } = useWords().view;
  const message = useStripMessage();
  // One server's view must not show the messages and records of the others.
  const isServerView = useAppState(({ viewpoint }) => viewpoint !== null);
  const [room, { width, height }] = useElementSize<HTMLDivElement>();
  const rem = useRootFontSizePx();
  const servers = useAppState(({ moment }) => moment.world.servers.length);
  const sender = message?.exchange.from ?? null;
  const records = useAppState((state) => recordsDisplayOf(state, sender));
  const isLesson = useAppState(({ runDescription }) => runDescription?.lesson !== undefined);
  const layout = layOutView(
    width / rem,
    height / rem,
    servers,
    message !== null || !isStill,
    GROWN_WIDTH_EM[records === 'none' ? 'withoutRecords' : isLesson ? 'lesson' : 'anyRun'],
  );
  useFallbackToCluster(layout.form.name === 'logs-alone' && !isPicture);
  return (
    <section
      className="replication"
      aria-label={names.replication}
      data-form={layout.form.name}
      data-records={records}
      data-narrow={layout.isNarrow || undefined}
      style={viewCssVariables(layout, servers)}
    >
      <div className="replication-room" ref={room} />
      {!isPicture && <ViewControls />}
      <LogScaleContext value={layout.scale}>
        <FollowsArrivals value>
          {isServerView ? <LogPanel /> : <LayeredLogs message={message} />}
        </FollowsArrivals>
      </LogScaleContext>
      {!isServerView && !isPicture && <StageScreenReaderLists groups={[]} />}
    </section>
  );
}

/** Tells the store that the strip has no room, so that a built-in scenario shows Cluster. A larger window tries again. */
function useFallbackToCluster(lacksRoom: boolean): void {
  const {
    raftarium: { store },
    root,
  } = useApp();
  const runDescription = useAppState((state) => state.runDescription);
  useLayoutEffect(() => {
    // Ignore the lecturer's window, because the audience sees the projector.
    if (!lacksRoom || runDescription === null || root.ownerDocument !== document) return;
    store.setState({ tooLargeForReplication: runDescription });
    window.addEventListener('resize', () => store.setState({ tooLargeForReplication: null }), {
      once: true,
    });
  }, [store, root, lacksRoom, runDescription]);
}

const MESSAGE_FIELDS = [
  'moment',
  'highlight',
  'span',
  'selection',
  'tool',
  'playing',
  'isAtStop',
  'lastStop',
  'recap',
] as const;

function useStripMessage(): FollowedMessage | null {
  const { raftarium } = useApp();
  const find = useMemo(() => createStripMessageFinder(raftarium.runSource), [raftarium]);
  const state = useAppState(
    (now) => now,
    (before, now) => MESSAGE_FIELDS.every((field) => before[field] === now[field]),
  );
  // While a step is animated, the strip keeps its message and follows what happens to it.
  const drawn = useStore(raftarium.drawnStore, ({ moment }) => moment);
  return useMemo(() => find(state, drawn), [find, state, drawn]);
}

const LayeredLogs = memo(function LayeredLogs({
  message,
}: {
  readonly message: FollowedMessage | null;
}): Markup {
  const words = useReplicationWords();
  const world = useWorldIgnoringTimers();
  const feed = useAppState(({ moment }) => moment.feed);
  const exchange = message?.exchange;
  const records = useShownRecords(exchange?.from ?? null);
  const hasTrail =
    records.names.includes('nextIndex') &&
    !records.unknown.includes('nextIndex') &&
    records.owner?.id === exchange?.from;
  const trail = useMemo(
    () => (hasTrail && exchange ? repairTrailOf({ world, feed }, exchange) : []),
    [hasTrail, exchange, world, feed],
  );
  const describeRow = useRecordDescriptions(records);
  const isObserved = useShowsRealServers();
  const request = message && stripRequestOf(message, isObserved);
  const checked = request?.checked?.index ?? 0;

  const renderBelow: LogPanelLayers['renderBelow'] = (geometry, entries) => {
    return (
      <div className="below-rows" style={{ '--cells-left': `${geometry.spans.cells.left}px` }}>
        {entries.length > 0 ? (
          <CaptionEntries groups={entries} />
        ) : exchange && trail.length > 0 ? (
          <TrailLane
            {...{ trail, geometry }}
            follower={exchange.to}
            current={records.owner?.node.leadership?.nextIndex[exchange.to]}
          />
        ) : (
          <LatestClient />
        )}
        {message && request ? (
          <div className="strip" role="group" aria-label={words.strip}>
            <MessageStrip
              {...{ message, request, geometry }}
              attempt={request.entries ? trail.indexOf(checked + 1) + 1 : 0}
            />
          </div>
        ) : (
          <div className="strip-room" />
        )}
      </div>
    );
  };
  return (
    <LogPanel
      layers={{
        mentioned: request ? [checked, checked + 1] : [],
        heading: <RecordsHeading {...records} />,
        describeRow,
        renderOverRows: (geometry, usedWidth) => (
          <ServerRows {...{ records, geometry, usedWidth }} discussed={exchange} />
        ),
        renderBelow,
      }}
    />
  );
});

function useShownRecords(sender: string | null): ShownRecords {
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'node' ? selection.id : null,
  );
  const unrecorded = useUnrecordedFields();
  const isInferred = useAppState(({ liveSource }) => liveSource?.isInferred === true);
  return {
    owner: findRecordOwner(useWorldIgnoringTimers(), selected, sender),
    names: useAppState(visibleRecordNames, shallow),
    unknown: RECORD_NAMES.filter((name) => isInferred || unrecorded.has(name)),
  };
}

const ViewControls = memo(function ViewControls(): Markup {
  const { raftarium } = useApp();
  const { tabs } = useWords();
  const { termsAlone } = useReplicationWords();
  const isRecorded = useIsRecorded();
  const isPanelHidden = useAppState((state) => panelVisibilityOf(state, isRecorded) === 'hidden');
  function showPanel(): void {
    raftarium.showControls();
    raftarium.setPanelExpanded(true);
  }
  return (
    <div className="replication-controls line">
      <ToggleSwitch
        checked={useAppState(showsTermsAlone)}
        onChange={(isOn) => raftarium.chooseEntries(isOn ? 'terms' : 'commands')}
      >
        {termsAlone}
      </ToggleSwitch>
      {isPanelHidden && (
        <button
          type="button"
          className="plain"
          aria-label={tabs.show}
          title={tabs.show}
          onClick={showPanel}
        >
          <PanelRight size="1.2em" aria-hidden="true" />
          <span className="when-very-wide">{tabs.show}</span>
        </button>
      )}
    </div>
  );
});
