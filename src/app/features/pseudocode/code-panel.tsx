import { useEffect, useRef } from 'react';
import { proceduresWith } from '../../../teaching/explain/figure-2.js';
import { markOf } from '../../../teaching/explain/pseudocode.js';
import { codeWords } from '../../../i18n/catalogs/code.js';
import { useAloud } from '../../ui/aloud.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';
import { useBench } from './editor-state.js';
import { Listing, type Marked } from './listing.js';
import './code.css';

/**
 * Figure 2 as pseudocode, with the lines of the cluster's capabilities. The lines that the event at the playhead ran
 * are marked, with their values.
 */
export function CodePanel() {
  const words = useWordsOf(codeWords);
  const event = useSlice((state) => state.moment.world.event);
  const capabilities = useSlice((state) => state.moment.world.capabilities);
  const procedures = proceduresWith(capabilities).map((procedure): Marked => {
    const marks = procedure.lines.map((line) => markOf(line, event.facts));
    return { procedure, marks, ran: marks.some((mark) => mark !== null) };
  });
  const run = procedures.filter(({ ran }) => ran);
  const bench = useBench(procedures.map(({ procedure }) => procedure));
  // An edited line stays in view, whichever lines run.
  const shown = bench.current === null ? run[0]?.procedure.id : undefined;
  const panel = useRef<HTMLDivElement>(null);
  const isOpen = useRef(false);
  const playing = useSlice((state) => state.playing);
  // While the run plays, the lines change faster than they can be heard.
  const now = useAloud<HTMLParagraphElement>(useSlice((state) => !state.playing));

  // While the run plays, the panel does not scroll away from the reader.
  useEffect(() => {
    if (playing && isOpen.current) return;
    isOpen.current = true;
    const section = shown === undefined ? null : panel.current?.querySelector('section.ran');
    if (section instanceof HTMLElement) bringIntoView(section);
  }, [playing, shown]);

  const node = event.facts.find((fact) => 'rule' in fact)?.node;
  return (
    <div className="code" ref={panel}>
      <p className="code-now" ref={now}>
        {node === undefined
          ? words.nothing
          : words.at(
              node,
              run.map(({ procedure }) => words.procedures[procedure.id].name),
            )}
      </p>
      {procedures.map((marked) => (
        <Listing
          key={marked.procedure.id}
          marked={marked}
          words={words.procedures[marked.procedure.id]}
          ran={words.ran}
          otherwise={words.otherwise}
          edit={words.edit}
          bench={bench}
        />
      ))}
    </div>
  );
}

/** Scrolls the panel, never the page, to the procedure and, if needed, on to its first marked line. */
function bringIntoView(section: HTMLElement): void {
  const scroller = section.closest('.panel');
  const mark = section.querySelector('mark');
  if (scroller === null || mark === null) return;
  const covered = scroller.querySelector('[role="tablist"]')?.clientHeight ?? 0;
  const outer = scroller.getBoundingClientRect();
  const room = outer.height - covered;
  const { top, bottom } = section.getBoundingClientRect();
  if (top >= outer.top + covered && bottom <= outer.bottom) return;
  const line = mark.getBoundingClientRect();
  const fits = line.bottom - top < room * (2 / 3);
  scroller.scrollTop += (fits ? top : line.top - room / 4) - outer.top - covered;
}
