import { groups } from 'd3';
import type { DeletionAnnotation } from '../../../teaching/annotations/annotation-types.js';
import { useWords } from '../../ui/app-context.js';
import { termHueClass } from '../../ui/formatting.js';
import { cellCommandOf } from './struck-layout.js';

/** The most entries that are listed for one deletion. The rest are counted. */
const MAX_LISTED = 3;

/**
 * Lists the deletions that have no room in their rows. Servers that deleted the same entries share an item. Screen
 * readers get the entries in the rows.
 */
export function DeletedEntriesLine({
  strikes,
}: {
  readonly strikes: readonly DeletionAnnotation[];
}) {
  const { deleted } = useWords().log;
  const alike = groups(strikes, ({ index, entry, following }) =>
    JSON.stringify([index, entry, following]),
  );
  return (
    <p className="deleted-entries line" aria-hidden="true">
      {deleted}
      {alike.map(([key, same]) => (
        <span key={key} className="line">
          <b translate="no">
            {same
              .map(({ node }) => node)
              .toSorted()
              .join(' ')}
          </b>
          {same[0] && <DeletedEntries {...same[0]} />}
        </span>
      ))}
    </p>
  );
}

function DeletedEntries({ index: first, entry, following }: DeletionAnnotation) {
  const entries = [entry, ...following].map((one, i) => ({ ...one, index: first + i }));
  return (
    <>
      {entries.slice(0, MAX_LISTED).map((one) => (
        <code key={one.index} className={`log-entry ${termHueClass(one.term)}`}>
          {cellCommandOf(one, one.index) || `t${one.term}`}
        </code>
      ))}
      {entries.length > MAX_LISTED && `+${entries.length - MAX_LISTED}`}
    </>
  );
}
