/** Whether a request is for Socket.IO. @param url path and query */
export function isSocketIoPath(url: string | undefined): boolean {
  return url !== undefined && /^\/socket\.io\/?(\?|$)/.test(url);
}
