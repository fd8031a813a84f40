/*
 * Follows the anchor of an endpoint or type to its page, and scrolls the sidebar to the current page.
 */

function followAnchor() {
  const target = document.getElementById(location.hash.slice(1));
  if (target?.href) location.replace(target.href);
}

followAnchor();
addEventListener("hashchange", followAnchor);
const sidebar = document.querySelector("nav");
sidebar.scrollTop = (sidebar.querySelector("[aria-current]")?.offsetTop ?? 0) - sidebar.clientHeight / 2;
