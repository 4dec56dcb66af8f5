import type { ShareWords } from '../en/share.js';

export const zhShare: ShareWords = {
  tabs: { link: '链接', picture: '图片', clip: '动画', embed: '嵌入', file: '文件' },
  link: '这次运行的链接',
  copy: '复制链接',
  byHand: '页面无法使用剪贴板。文字已选中，请手动复制。',
  copied: '已复制。打开链接就会看到这次运行的这一刻。',
  note: '链接包含整次运行，打开时停在当前这一刻。',
  noLink: '这次运行太长，放不进链接。请保存为文件。',
  frame: '嵌入代码',
  copyFrame: '复制代码',
  copiedFrame: '已复制。请粘贴到网页的 HTML 中。',
  frameNote: '可嵌入课程网页或幻灯片，打开时停在当前这一刻。',
  newTab: '要打开完整页面，请复制这个链接，粘贴到新标签页中。',
  lesson: {
    note: '打开链接后从第 1 步学起；如果浏览器存有进度，就接着上次继续。链接不包含你的答案。',
    copied: '已复制。链接会打开这节课，但不包含你的答案。',
    frameNote: '可嵌入课程网页或幻灯片，打开时显示这节课。',
  },
  recording: {
    note: '链接会从头打开这份记录，不包含你的操作。',
    copied: '已复制。链接会从头打开这份记录。',
    frameNote: '可把这份记录嵌入课程网页或幻灯片。',
  },
  logs: {
    link: '这些日志的链接',
    note: '链接会打开这些日志，已隐藏的答案仍然隐藏。',
    copied: '已复制。链接会打开这些日志，已隐藏的答案仍然隐藏。',
    frameNote: '可把这些日志嵌入课程网页或幻灯片。',
  },
  comparison: {
    link: '这个对比的链接',
    note: '链接会从头打开这个对比。',
    copied: '已复制。链接会从头打开这个对比。',
  },
  forSlide: '使用适合幻灯片的大字号',
  yourNote: '给这一刻加一句说明',
  sendersNote: '分享者的留言：',
  read: '关闭',
  send: '发送',
  ofFile: '这次运行是从你自己的文件打开的，不会上传。要分享，请直接把文件发给对方。',
  bundled: '这份记录是页面自带的，无需保存为文件。请分享它的链接。',
  fileNote: '文件包含整次运行。以后可以在“场景”中打开，或直接拖到页面上。',
  save: '保存为文件',
  openNote:
    '可以打开你的 Raft 程序生成的记录，或之前保存的运行记录。也可以把文件拖到页面上，或直接粘贴内容。',
  recorder: '下载 Go 记录器',
  recorderNote: '把记录器放到 raft.go 所在的目录。它会把服务器的每一步写入文件，供本页打开。',
  guide: '下载指南：怎样记录一次运行',
  guideNote:
    '只需五分钟，就能把你没通过的测试导入本页查看。指南是英文文本文件，附 Go、Rust、Java、Python 和 TypeScript 代码。',
};
