import type { Exchange } from '../../../core/simulation/exchange.js';
import { useAppState } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { useElementSize } from '../../ui/use-element-size.js';
import type { AnnotatedEvent } from '../../../teaching/annotations/annotation-types.js';
import type { LogGeometry } from '../log/annotation-geometry.js';
import type { VerdictText } from '../log/verdict-layout.js';
import { TrackLine, useLinkNote, type TrackProps } from './track-line.js';
import type { ShownRecords } from './record-cells.js';
import type { TrackGeometry } from './track-message.js';
import { TrackMessages } from './track-messages.js';

export interface RowsProps {
  readonly records: ShownRecords;
  readonly discussed: Exchange | undefined;
  readonly geometry: LogGeometry;
  /** The width of the longest log, in px. The tracks begin there. */
  readonly usedWidth: number;
}

/** In em: the gap before a track, the most height of a message, and the least room that a verdict leaves for them. */
export const TRACK_EM = { gap: 0.3, maxMessage: 2, besideVerdict: 2 } as const;

/** On a long track in a high row, messages have text as large as the cells'. */
const LARGE_MESSAGES = { minTrackEm: 16, factor: 1.25 } as const;
/** The share of its lines that a wrapped text fills at least. */
const WRAPPED_SHARE = 0.75;

/** The part of a row between the logs and the records: a verdict if there is one, the link, and its messages. */
export function Track({
  world,
  server,
  beat,
  verdict,
  records: { owner },
  discussed,
  geometry,
  usedWidth,
}: RowsProps &
  Pick<TrackProps, 'world' | 'server'> & {
    readonly beat: AnnotatedEvent | undefined;
    readonly verdict: VerdictText | undefined;
  }): Markup {
  // The tracks then name each server's group.
  const isPartitioning = useAppState(({ tool }) => tool?.name === 'partition');
  const [whole, { width }] = useElementSize<HTMLDivElement>();
  const link = useLinkNote({ world, server, owner });
  const { em, rows, columns, logs } = geometry;
  const noteEm =
    link.note === null ? 0 : textWidth(link.note, SMALL_TEXT_EM, 'bold') + TRACK_EM.gap;
  const lines = rows.maxLines > 1 ? 2 : 1;
  const roomEm = width / em - noteEm - TRACK_EM.besideVerdict;
  const verdictEm = widthOfVerdict(verdict?.text ?? '', roomEm, lines);
  const rowOf = (id: string | undefined): number => logs.findIndex(({ node }) => node === id);
  const takenEm = noteEm + verdictEm;
  const messageEm =
    em * (rows.maxLines > 1 && width / em > LARGE_MESSAGES.minTrackEm ? LARGE_MESSAGES.factor : 1);
  const track: TrackGeometry = {
    em: messageEm,
    widthEm: (width - takenEm * em) / messageEm,
    heightEm: Math.min(TRACK_EM.maxMessage, Math.max(rows.cell, rows.row - 2) / messageEm),
    offsetOfEntry: (index) => ({
      x: columns.x(index - 1) - usedWidth - (TRACK_EM.gap + takenEm) * em,
      y: (rowOf(owner?.id) - rowOf(server.id)) * rows.row,
    }),
  };
  return (
    <div className="message-track" ref={whole}>
      {verdict && verdictEm > 0 && (
        <p
          className={`log-verdict ${verdict.tone}`}
          style={{ width: verdictEm * em }}
          role="note"
          aria-label={server.id}
        >
          <b>{verdict.text}</b>
        </p>
      )}
      <div style={{ '--note-width': `${noteEm * em}px` }}>
        <TrackLine {...{ world, server, owner }} {...link} />
        {!isPartitioning && (
          <TrackMessages
            server={server.id}
            owner={owner?.id}
            discussed={discussed?.id}
            {...{ beat, track }}
          />
        )}
      </div>
    </div>
  );
}

/** Returns the width in em of a verdict on some lines, or 0 if it does not fit. The headline has it in any case. */
function widthOfVerdict(text: string, roomEm: number, lines: number): number {
  const wholeEm = text === '' ? 0 : textWidth(text, 1, 'serif') + 2 * TRACK_EM.gap;
  if (wholeEm <= roomEm) return wholeEm;
  return wholeEm <= roomEm * WRAPPED_SHARE * lines ? roomEm : 0;
}
