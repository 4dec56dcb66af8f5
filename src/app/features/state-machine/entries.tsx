import type { PointerEvent } from 'react';
import { foldWords } from '../../../i18n/catalogs/fold.js';
import { isRunning, type Server } from '../../../core/server/server.js';
import { useWordsOf } from '../../ui/app-context.js';
import { DiskLine } from '../../diagrams/log/notes.js';
import { fateInWords, litAt, type Fate } from './fate.js';
import { indexAt, type Scale } from './scale.js';
import { alongRow, asSlider } from './slider.js';
import { Strip } from './strip.js';

interface Props {
  readonly server: Server;
  readonly scale: Scale;
  /** The effect of the entry that the user points at, in any row. */
  readonly fate: Fate | null;
  readonly onPoint: (index: number) => void;
  /** Called when the snapshot is pressed. */
  readonly onOpen: () => void;
}

/** The whole log is one slider, so a thumb or the arrow keys can reach each entry, however narrow. */
export function Entries({ server, scale, fate, onPoint, onOpen }: Props) {
  const words = useWordsOf(foldWords);
  const { log, commitIndex, lastApplied } = server.node;
  const { x } = scale;
  if (log.length === 0) return null;
  const own = fate?.node === server.id ? fate : null;
  const slide = {
    value: own?.index ?? log.length,
    min: Math.max(1, log.start),
    max: log.length,
    onChange: onPoint,
  };
  const text = own === null ? words.upTo(slide.value) : fateInWords(own, words).join(' ');
  function point(event: PointerEvent): void {
    const index = Math.min(log.length, indexAt(scale, alongRow(event)));
    if (log.has(index)) onPoint(index);
    else if (event.type === 'pointerdown') onOpen();
  }
  return (
    <>
      <div
        className="log-cells"
        style={{ width: x(log.length) }}
        {...asSlider(slide, words.entries(server.id), text)}
        onPointerDown={point}
        onPointerMove={point}
        onFocus={({ target }) => target.matches(':focus-visible') && onPoint(slide.value)}
      >
        <Strip server={server} scale={scale} lit={litAt(fate, log.start)} />
        {own !== null && log.has(own.index) && (
          <i
            className="pointer"
            style={{ left: x(own.index - 1), width: x(own.index) - x(own.index - 1) }}
          />
        )}
      </div>
      <DiskLine server={server} x={x} />
      {isRunning(server) && commitIndex > 0 && (
        <>
          <i className="commit-rule" style={{ width: x(commitIndex) }} />
          <i className="applied-mark" style={{ left: x(lastApplied) }} />
        </>
      )}
    </>
  );
}
