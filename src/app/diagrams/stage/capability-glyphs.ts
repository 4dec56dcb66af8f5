import type { LaterPath } from '../../../core/raft/extension.js';
import { CROWN } from '../../ui/icons.js';
import { termClass } from '../../ui/terms.js';
import { capsule, drawings, drawQuestion, rect, write, type Drawings } from './glyphs.js';
import './capability-glyphs.css';

/** In px: the width of a snapshot's spine and of a letter, and half its height. */
const [SPINE, LETTER, UP] = [8, 7.6, 11];

const beyond: Drawings<LaterPath> = {
  '/pre_vote': (group) => drawQuestion(group.classed('tentative', true)),
  '/timeout_now': (group) => {
    const extent = capsule(group, 36);
    group.append('path').attr('class', 'crown').attr('d', CROWN);
    return extent;
  },
  // A bound block as in the log. Its spine has the term of its last entry.
  '/install_snapshot': (group, { lastIncludedIndex, lastIncludedTerm }, scale) => {
    const text = `1–${lastIncludedIndex}`;
    const aside = (text.length * LETTER) / scale / 2 + SPINE + 3;
    const extent = capsule(group, 2 * aside + 9);
    const block = group.append('g').attr('class', `cell ${termClass(lastIncludedTerm)}`);
    rect(block, { aside, up: UP, corner: 3 }).attr('class', 'pages');
    rect(block, { aside: SPINE / 2, up: UP, corner: 2 }, SPINE / 2 - aside);
    write(group, text, SPINE / 2, scale).attr('class', 'more');
    return extent;
  },
};

Object.assign(drawings, beyond);
