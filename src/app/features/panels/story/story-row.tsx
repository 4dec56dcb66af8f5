import { formatClientRow, formatRequestEnd } from '../../../../i18n/format-client-row.js';
import { findRequestEnd } from '../../../../teaching/story/client-rows.js';
import { X } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import { PAPER_SECTION_BY_RULE } from '../../../../core/raft/facts.js';
import type { TimedFact } from '../../../../core/history/timed-fact.js';
import { ruleNameWords } from '../../../../i18n/catalogs/rule-names.js';
import { formatFactTitle } from '../../../../i18n/format-headlines.js';
import {
  formatStoryEvent,
  withoutFullStop,
  type StoryLine,
} from '../../../../i18n/format-story-event.js';
import { formatStoryOutcome } from '../../../../i18n/format-story-outcome.js';
import {
  mayMiscountCopies,
  mayMiscountVotes,
} from '../../../../teaching/explain/counting-lines.js';
import { storyEventOf, type StoryEvent } from '../../../../teaching/scenarios/story-items.js';
import { useApp, useAppState, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import { formatMs } from '../../../ui/formatting.js';
import { StopSymbol } from '../../../ui/stop-symbol.js';
import { stopMarkerLabel } from '../../controls/playback/timeline-marker-labels.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { goToRow, isOutcome, type RowItem } from './row-items.js';
import { formatSubject } from '../../../diagrams/headline/headline-content.js';

/** Higher counts are shown as "> 99", because the scan may end before it has found all repetitions. */
const MAX_REPEAT_COUNT = 99;

/** A row's place relative to the playhead. The last row that was reached is the current one. */
export type RowPlayheadPosition = 'past' | 'current' | 'coming';

export function rowPlayheadPosition(index: number, reachedCount: number): RowPlayheadPosition {
  if (index === reachedCount - 1) return 'current';
  return index < reachedCount ? 'past' : 'coming';
}

interface RowPlace {
  readonly position: RowPlayheadPosition;
  /** The time of the row above, in ms. A row does not repeat it. */
  readonly previousTime: number | undefined;
}

/** A row of the Story tab for a scenario stop, a main event or an outcome. */
export const StoryItemRow = memo(function StoryItemRow({
  item,
  ...place
}: RowPlace & { readonly item: RowItem }) {
  return (
    <StoryRow item={item} {...place}>
      <StoryItemText item={item} />
    </StoryRow>
  );
});

function StoryItemText({ item }: { readonly item: RowItem }) {
  const pageWords = useWords();
  const { facts, playback, story: words } = pageWords;
  const language = useAppState((state) => state.preferences.language);
  const editedLines = useDeepEqualSlice((state) => state.branch.tip.deviations.lines);
  if (item.kind === 'summary' && item.repair) return <StoryItemText item={item.repair} />;
  if (item.kind === 'summary')
    return <>{withNonBreakingPhrases(withoutFullStop(formatSubject(item, pageWords).title))}</>;
  if (item.kind === 'stop') {
    if (item.event !== undefined) return <StoryItemText item={item.event} />;
    return <>{withNonBreakingPhrases(stopMarkerLabel(item, playback.markers, language))}</>;
  }
  const doubts = { votes: mayMiscountVotes(editedLines), copies: mayMiscountCopies(editedLines) };
  if (item.kind === 'clients') return <LineText {...formatClientRow(item, words)} />;
  if (isOutcome(item)) return <LineText {...formatStoryOutcome(item, words, facts, doubts)} />;
  return (
    <>
      <LineText {...formatStoryEvent(item, words, facts, doubts)} />
      {(item.kind === 'request' || (item.kind === 'commit' && item.count > 1)) && (
        <RequestEndNote row={item} />
      )}
    </>
  );
}

function LineText({ text, detail }: StoryLine) {
  return (
    <>
      {withNonBreakingPhrases(text)}{' '}
      {detail !== undefined && <small className="note">{withNonBreakingPhrases(detail)}</small>}
    </>
  );
}

/** Says how a request has ended, once the playhead has got that far. */
function RequestEndNote({ row }: { readonly row: StoryEvent }) {
  const words = useWords().story;
  const moment = useAppState(
    (state) => state.moment,
    (a, b) => a.record.calls.ended === b.record.calls.ended,
  );
  const end = findRequestEnd(moment, row);
  if (end === null) return null;
  return (
    <small className="note">
      {' '}
      {withNonBreakingPhrases(formatRequestEnd(end, row.count, words))}
    </small>
  );
}

/**
 * A row in the Story tab's list of all events. It shows how often the event was repeated, and which rule decided it.
 */
export const FactRow = memo(function FactRow({
  timedFact,
  times,
  ...place
}: RowPlace & { readonly timedFact: TimedFact; readonly times: number }) {
  const { facts, cited } = useWords();
  const rules = useLocalizedCatalog(ruleNameWords);
  const { fact } = timedFact;
  return (
    <StoryRow item={storyEventOf(timedFact)} {...place}>
      {withNonBreakingPhrases(withoutFullStop(formatFactTitle(facts, fact)))}{' '}
      {times > 1 && (
        <small className="note">
          {times > MAX_REPEAT_COUNT ? `> ${MAX_REPEAT_COUNT}` : times}×{' '}
        </small>
      )}
      {'rule' in fact && (
        <small className="note">{cited(rules[fact.rule], PAPER_SECTION_BY_RULE[fact.rule])}</small>
      )}
    </StoryRow>
  );
});

function StoryRow({
  item,
  position,
  previousTime,
  children,
}: RowPlace & {
  readonly item: RowItem;
  readonly children: ReactNode;
}) {
  const { raftarium } = useApp();
  return (
    <li>
      <button
        type="button"
        className={`story-row list-button is-${position}`}
        aria-current={position === 'current' ? 'step' : undefined}
        onClick={() => goToRow(raftarium, item)}
      >
        <StoryMarker item={item} />
        <span className="story-text">{children}</span>{' '}
        {item.at !== previousTime && <time className="note">{formatMs(item.at)} ms</time>}
      </button>
    </li>
  );
}

function StoryMarker({ item }: { readonly item: RowItem }) {
  if (item.kind === 'stop')
    return (
      <b className="story-stop counter">
        <StopSymbol stop={item} />
      </b>
    );
  return item.kind === 'crash' || item.kind === 'unreachable' || item.kind === 'cut' ? (
    <X className="story-fault" strokeWidth={3} aria-hidden="true" />
  ) : (
    <i className="story-dot" />
  );
}
