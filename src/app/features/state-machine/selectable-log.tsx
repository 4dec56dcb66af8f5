import type { PointerEvent } from 'react';
import { stateMachineWords } from '../../../i18n/catalogs/state-machine.js';
import { isServerRunning, type Server } from '../../../core/server/server.js';
import { useCatalogWords } from '../../ui/app-context.js';
import { PersistedEntriesLine } from '../../diagrams/log/row-annotations.js';
import { describeEntryEffect, highlightedKeyAt, type EntryEffect } from './entry-effect.js';
import { logIndexAtX, type LogIndexScale } from './log-scale.js';
import { pointerXInRow, ariaSliderProps } from './slider.js';
import { LogStrip } from './log-strip.js';

interface Props {
  readonly server: Server;
  readonly scale: LogIndexScale;
  /** The effect of the entry that the user points at, in any row. */
  readonly effect: EntryEffect | null;
  readonly onPoint: (index: number) => void;
  /** Called when the snapshot is pressed. */
  readonly onOpen: () => void;
}

/** The whole log is one slider, so a thumb or the arrow keys can reach each entry, however narrow. */
export function SelectableLogEntries({ server, scale, effect, onPoint, onOpen }: Props) {
  const words = useCatalogWords(stateMachineWords);
  const { log, commitIndex, lastApplied } = server.node;
  const { x } = scale;
  if (log.length === 0) return null;
  const ownEffect = effect?.node === server.id ? effect : null;
  const slider = {
    value: ownEffect?.index ?? log.length,
    min: Math.max(1, log.start),
    max: log.length,
    onChange: onPoint,
  };
  const text =
    ownEffect === null ? words.upTo(slider.value) : describeEntryEffect(ownEffect, words).join(' ');
  function onPointer(event: PointerEvent): void {
    const index = Math.min(log.length, logIndexAtX(scale, pointerXInRow(event)));
    if (log.has(index)) onPoint(index);
    else if (event.type === 'pointerdown') onOpen();
  }
  return (
    <>
      <div
        className="log-cells"
        style={{ width: x(log.length) }}
        {...ariaSliderProps(slider, words.entries(server.id), text)}
        onPointerDown={onPointer}
        onPointerMove={onPointer}
        onFocus={({ target }) => target.matches(':focus-visible') && onPoint(slider.value)}
      >
        <LogStrip
          server={server}
          scale={scale}
          highlightedKey={highlightedKeyAt(effect, log.start)}
        />
        {ownEffect !== null && log.has(ownEffect.index) && (
          <i
            className="pointer"
            style={{
              left: x(ownEffect.index - 1),
              width: x(ownEffect.index) - x(ownEffect.index - 1),
            }}
          />
        )}
      </div>
      <PersistedEntriesLine server={server} x={x} />
      {isServerRunning(server) && commitIndex > 0 && (
        <>
          <i className="commit-rule" style={{ width: x(commitIndex) }} />
          <i className="applied-mark" style={{ left: x(lastApplied) }} />
        </>
      )}
    </>
  );
}
