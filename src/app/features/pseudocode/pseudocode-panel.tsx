import { useEffect, useRef } from 'react';
import { proceduresForCapabilities } from '../../../teaching/explain/pseudocode/pseudocode-procedures.js';
import { lineExecutionForFacts } from '../../../teaching/explain/pseudocode/pseudocode-line.js';
import { pseudocodeWords } from '../../../i18n/catalogs/pseudocode.js';
import { useAnnouncedRef } from '../../ui/use-announced-ref.js';
import { useApp, useAppState, useLocalizedCatalog, useIsLive } from '../../ui/app-context.js';
import { ProcedureListing, type ProcedureWithLineMarkers } from './procedure-listing.js';
import './pseudocode-panel.css';

/**
 * Shows Figure 2 as pseudocode, with extra lines for enabled capabilities such as pre-vote. Lines that the current
 * event executed are highlighted and show their values.
 */
export function PseudocodePanel() {
  const words = useLocalizedCatalog(pseudocodeWords);
  const { raftarium } = useApp();
  const isLive = useIsLive();
  const event = useAppState((state) => state.moment.world.event);
  const capabilities = useAppState((state) => state.moment.world.capabilities);
  const procedures = proceduresForCapabilities(capabilities).map(
    (procedure): ProcedureWithLineMarkers => {
      const markers = procedure.lines.map((line) => lineExecutionForFacts(line, event.facts));
      return { procedure, markers, ran: markers.some((marker) => marker !== null) };
    },
  );
  const executed = procedures.filter(({ ran }) => ran);
  const edits = useAppState((state) => state.moment.world.edits);
  const panel = useRef<HTMLDivElement>(null);
  const hasScrolled = useRef(false);
  const playing = useAppState((state) => state.playing);
  // Announce the status only while paused, because playback changes it faster than a screen reader can speak.
  const statusRef = useAnnouncedRef<HTMLParagraphElement>(useAppState((state) => !state.playing));

  // During playback, scroll at most once, so that the text stays still for reading.
  useEffect(() => {
    if (playing && hasScrolled.current) return;
    hasScrolled.current = true;
    const section = event.facts.length === 0 ? null : panel.current?.querySelector('section.ran');
    if (section instanceof HTMLElement) scrollToProcedure(section);
  }, [playing, event]);

  const node = event.facts.find((fact) => 'rule' in fact)?.node;
  return (
    <div className="code" ref={panel}>
      <div className="code-now spread">
        <p ref={statusRef}>
          {node === undefined
            ? words.nothing
            : words.at(
                node,
                executed.map(({ procedure }) => words.procedures[procedure.id].name),
              )}
        </p>
        {!isLive && (
          <button
            className="compact"
            type="button"
            onClick={() => raftarium.toggleSheet('break-it')}
          >
            {words.edit}
          </button>
        )}
      </div>
      {procedures.map((marked) => (
        <ProcedureListing key={marked.procedure.id} marked={marked} words={words} edits={edits} />
      ))}
    </div>
  );
}

/**
 * Scrolls the panel to a procedure, without scrolling the page. If the first highlighted line is far down in the
 * procedure, it scrolls to that line instead.
 */
function scrollToProcedure(section: HTMLElement): void {
  const scroller = section.closest('.panel');
  const line = section.querySelector('li:has(mark)');
  if (scroller === null || line === null) return;
  const outer = scroller.getBoundingClientRect();
  // Exclude the status line from the visible area, because it stays fixed at the top of the panel.
  const start = outer.top + (scroller.querySelector('.code-now')?.clientHeight ?? 0);
  const height = outer.bottom - start;
  const { top, bottom } = section.getBoundingClientRect();
  if (top >= start && bottom <= outer.bottom) return;
  const fits = line.getBoundingClientRect().bottom - top < height * (2 / 3);
  // Scroll to the start of a line, so that the status line does not cover half of it.
  const first = fits ? section : (line.previousElementSibling ?? line);
  scroller.scrollTop += first.getBoundingClientRect().top - start;
}
