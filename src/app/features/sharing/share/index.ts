export { SenderNoteHeadline } from './sender-note-headline.js';
export { ShareForm } from './share-form.js';
