import { useEffect, useRef, type RefObject } from 'react';
import { joined } from './announcer.js';
import { useApp } from './app-context.js';

/** Skipped when announcing: hidden text, fields, and buttons other than choices in a list. */
const SILENT = '[aria-hidden="true"], .brief, textarea, input, :not(li) > button, kbd';
const BLOCKS = 'p, li, tr, h1, h2, h3, ul, ol, small';

/**
 * Returns a ref. Its element's text is announced to screen readers once, and afterwards only the lines that are added.
 */
export function useAloud<Kind extends Element>(isAloud = true): RefObject<Kind | null> {
  const { announcer } = useApp();
  const element = useRef<Kind>(null);
  useEffect(() => {
    const { current } = element;
    if (!isAloud || current === null) return undefined;
    let known: readonly string[] = [];
    const read = () => {
      const lines = linesOf(current);
      const added = lines.filter((line) => !known.includes(line));
      known = lines;
      announcer.say(joined(added));
    };
    read();
    const changes = new MutationObserver(read);
    changes.observe(current, { subtree: true, childList: true, characterData: true });
    return () => changes.disconnect();
  }, [announcer, isAloud]);
  return element;
}

/** The lines of an element as a screen reader reads them. Choices have the number that selects them. */
function linesOf(root: Element): readonly string[] {
  const lines = [''];
  const add = (text: string) => lines.push(`${lines.pop() ?? ''}${text}`);
  function visit(node: Node): void {
    if (node instanceof Text) add(node.data);
    if (!(node instanceof Element) || node.matches(SILENT)) return;
    const isBlock = node.matches(BLOCKS);
    if (isBlock) lines.push('');
    if (node.matches('ol > li'))
      add(`${[...(node.parentElement?.children ?? [])].indexOf(node) + 1}: `);
    if (node.matches('[role="img"]')) add(`${node.getAttribute('aria-label') ?? ''}: `);
    else node.childNodes.forEach(visit);
    if (isBlock) lines.push('');
    if (node.matches('td, th, i')) add(' ');
  }
  visit(root);
  return lines.map((line) => line.replace(/\s+/g, ' ').trim()).filter((line) => line !== '');
}
