import { useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { proceduresForCapabilities } from '../../../../teaching/explain/pseudocode/pseudocode-procedures.js';
import { lineExecutionForFacts } from '../../../../teaching/explain/pseudocode/pseudocode-line.js';
import { lineExecutionForPanic } from '../../../../teaching/explain/pseudocode/panic-marks.js';
import { BUG_EDITS } from '../../../../core/edits/bugs.js';
import { formatFactTitle } from '../../../../i18n/format-headlines.js';
import { pseudocodeWords } from '../../../../i18n/catalogs/pseudocode.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import {
  useApp,
  useAppState,
  useLocalizedCatalog,
  useIsLive,
  useWords,
} from '../../../ui/app-context.js';
import { RULE_EDITOR_OPEN_DRAFT_KEY } from '../../../store/state/rule-draft-keys.js';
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
  const { facts: factWords } = useWords();
  const panic = event.facts.find((fact) => fact.kind === 'panicked');
  const procedures = proceduresForCapabilities(capabilities).map(
    (procedure): ProcedureWithLineMarkers => {
      const markers = procedure.lines.map((line) =>
        panic?.cause
          ? lineExecutionForPanic(line, panic.cause)
          : lineExecutionForFacts(line, event.facts),
      );
      return { procedure, markers, ran: markers.some((marker) => marker !== null) };
    },
  );
  const executed = procedures.filter(({ ran }) => ran);
  const runEdits = useAppState((state) => state.moment.world.edits);
  const bug = useAppState(({ moment }) => panic && moment.world.oddities.mistakes[panic.node]);
  const edits = { ...runEdits, ...(bug && BUG_EDITS[bug]) };
  const panel = useRef<HTMLDivElement>(null);
  const playing = useAppState((state) => state.playing);
  // Announce the status only while paused, because playback changes it faster than a screen reader can speak.
  const statusRef = useAnnouncedRef<HTMLParagraphElement>(useAppState((state) => !state.playing));

  const isBrowsing = useScrolledDuringPlayback(panel, playing);

  useLayoutEffect(() => {
    const section =
      isBrowsing || event.facts.length === 0 ? null : panel.current?.querySelector('section.ran');
    if (section instanceof HTMLElement) scrollToProcedure(section);
  }, [isBrowsing, event]);

  const node = event.facts.find((fact) => 'rule' in fact)?.node;
  const names = executed.map(({ procedure }) => words.procedures[procedure.id].name);
  const status = node === undefined ? words.nothing : words.at(node, names);
  const heading = panic ? formatFactTitle(factWords, panic) : status;
  return (
    <div className="code" ref={panel}>
      <div className="code-now spread">
        <p ref={statusRef}>{isBrowsing ? '' : heading}</p>
        {!isLive && (
          <button
            className="compact"
            type="button"
            onClick={() => {
              raftarium.drafts.write(RULE_EDITOR_OPEN_DRAFT_KEY, true);
              raftarium.toggleSheet('break-it');
            }}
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
 * Returns true once the user has scrolled the panel of a playing run, until it pauses. The text then stays still for
 * reading, and the heading names no procedure.
 */
function useScrolledDuringPlayback(
  panel: RefObject<HTMLElement | null>,
  playing: boolean,
): boolean {
  const [hasScrolled, setScrolled] = useState(false);
  useEffect(() => {
    const scroller = playing ? panel.current?.closest('.panel') : null;
    const listening = new AbortController();
    const options = { passive: true, signal: listening.signal };
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      scroller?.addEventListener(type, () => setScrolled(true), options);
    return () => {
      listening.abort();
      setScrolled(false);
    };
  }, [panel, playing]);
  return hasScrolled;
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
  const { top } = section.getBoundingClientRect();
  const fits = line.getBoundingClientRect().bottom - top < height * (2 / 3);
  // Scroll to the start of a line, so that the status line does not cover half of it.
  const first = fits ? section : (line.previousElementSibling ?? line);
  scroller.scrollTop += first.getBoundingClientRect().top - start;
}
