export { PictureFields } from './picture-fields.js';
