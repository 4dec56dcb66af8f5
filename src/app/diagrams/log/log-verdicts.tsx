import type { Verdict } from '../../../i18n/describe/verdicts.js';
import { formatVerdict } from '../../../i18n/format-verdict.js';
import { visibleVerdicts } from '../../store/playback/visible-verdicts.js';
import { useWords } from '../../ui/app-context.js';
import { termHueClass } from '../../ui/formatting.js';
import { TextWithStyledNames } from '../../ui/named-text.js';
import { withNonBreakingPhrases } from '../../ui/non-breaking-phrases.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import type { CaptionGroup } from './caption-entries.js';
import { indexVariableLabels } from './index-values.js';
import type { VerdictBelowRows, VerdictInRow, VerdictText } from './verdict-layout.js';

/** Returns the verdicts that pass a test. The labels of variables are tested without an event. */
export function useVerdictTexts(isWanted: (verdict?: Verdict) => boolean): readonly VerdictText[] {
  const { verdicts } = useWords();
  const textsOf = ({ phrase, compared }: Verdict, servers: number) => ({
    text: formatVerdict(verdicts, phrase, servers),
    compared: compared === undefined ? '' : formatVerdict(verdicts, compared, servers),
  });
  return useDeepEqualSlice((state) => [
    ...visibleVerdicts(state)
      .filter(isWanted)
      .map((verdict) => ({
        node: verdict.node,
        tone: verdict.tone,
        ...(verdict.isOneOfSeveral && { isOneOfSeveral: true }),
        ...textsOf(verdict, 1),
        plural: textsOf(verdict, 2),
      })),
    ...(isWanted() ? indexVariableLabels(state) : []),
  ]);
}

function VerdictWords({ text, compared }: VerdictText) {
  return (
    <p>
      <b>{withNonBreakingPhrases(text)}</b>{' '}
      {compared !== '' && (
        <span className="compared caption">{withNonBreakingPhrases(compared)}</span>
      )}
    </p>
  );
}

/** Renders a verdict in its server's row. It is labelled with the server's name for screen readers. */
export function RowVerdict({ box, ...verdict }: VerdictInRow) {
  const { tone, node } = verdict;
  return (
    <div className={`log-verdict line beside ${tone}`} style={box} role="note" aria-label={node}>
      <VerdictWords {...verdict} />
    </div>
  );
}

/** Renders verdicts and entries under the logs. `gap` is the unused height under the last row, in px. */
export function LogCaption({
  verdicts,
  gap,
  entries,
}: {
  readonly verdicts: readonly VerdictBelowRows[];
  readonly gap: number;
  readonly entries: readonly CaptionGroup[];
}) {
  return (
    <div className="verdicts-below" style={{ top: -gap }}>
      {verdicts.map(({ nodes, ...verdict }) => (
        <div key={verdict.node} className={`log-verdict line below ${verdict.tone}`} role="note">
          <span>
            <TextWithStyledNames text={nodes.join(' ')} />
          </span>{' '}
          <VerdictWords
            {...verdict}
            compared={entries.length > 0 && verdict.tone !== 'violation' ? '' : verdict.compared}
          />
        </div>
      ))}
      {entries.length > 0 && <CaptionEntries groups={entries} />}
    </div>
  );
}

/** Screen readers skip this line, because they get the entries in the rows. */
export function CaptionEntries({ groups }: { readonly groups: readonly CaptionGroup[] }) {
  const { andMore } = useWords().log;
  return (
    <p className="caption-entries line" aria-hidden="true">
      {groups.map(({ heading, labels, isDeleted, omitted }) => (
        <span key={heading} className={isDeleted ? 'line deleted-entries' : 'line'}>
          {heading}
          {Array.from(labels.entries(), ([position, { text, term }]) => (
            <code key={position} className={termHueClass(term)}>
              {text}
            </code>
          ))}
          {omitted > 0 && andMore(omitted)}
        </span>
      ))}
    </p>
  );
}
